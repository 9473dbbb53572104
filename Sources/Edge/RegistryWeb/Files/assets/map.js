// The area code map: an outline with the names of towns, served by this node, or tiles if they are configured.
"use strict";

// Names the largest towns in view, leaving out any name that would cover another name or a pin.
const labelTowns = (map, towns) => {
  const layer = L.layerGroup().addTo(map);
  map.createPane("towns").style.zIndex = 450;
  return () => {
    layer.clearLayers();
    const frame = map.getContainer().getBoundingClientRect(), view = map.getBounds();
    const taken = [...map.getContainer().querySelectorAll(".map-pin, .leaflet-control")].map(part => {
      const { left, top, right, bottom } = part.getBoundingClientRect();
      return L.bounds([left - frame.left, top - frame.top], [right - frame.left, bottom - frame.top]);
    });
    let room = 4 * map.getZoom();
    for (const [name, ...position] of towns) {
      if (!view.contains(position)) continue;
      const { x, y } = map.latLngToContainerPoint(position), width = 6.5 * name.length + 8;
      // A large town's own pin is on top of it, so try below and above too, unless that is hundreds of miles away.
      const box = (map.getZoom() < 5 ? [0] : [0, 20, -20]).map(down => L.bounds([x - width / 2, y + down - 8], [x + width / 2, y + down + 8]))
        .find(box => box.min.x > 0 && box.max.x < frame.width && !taken.some(other => other.intersects(box)));
      if (!box) continue;
      taken.push(L.bounds(box.min.subtract([8, 12]), box.max.add([8, 12])));
      const icon = L.divIcon({ html: element("span", {}, name), className: "map-town", iconSize: [width, 16], iconAnchor: [width / 2, y - box.min.y] });
      L.marker(position, { icon, pane: "towns", interactive: false, keyboard: false }).addTo(layer);
      if (!--room) break;
    }
  };
};

document.addEventListener("DOMContentLoaded", async () => {
  const place = document.getElementById("map");
  if (!place || !window.L) return;
  const { tiles } = place.dataset;
  // The outline has no more detail than zoom level 9 shows.
  const map = L.map(place, { minZoom: 2, maxZoom: tiles ? 12 : 9, worldCopyJump: true }).setView([39, -96], 3);
  map.attributionControl.setPrefix(false);
  if (tiles) L.tileLayer(tiles, { attribution: place.dataset.attribution }).addTo(map);
  const [outline, codes] = await Promise.all([place.dataset.outline, place.dataset.map].map(url => fetch(url).then(r => r.json())));
  const icon = (text, kind) => L.divIcon({ html: element("span", {}, text), className: "map-pin " + kind, iconSize: [14 + 6.5 * text.length, 20] });
  // A cluster's figure comes with its unit, so that it can't be taken for an area code.
  const summary = markers => markers.length > 3 ? markers.length + " codes" : markers.map(marker => marker.options.code).sort().join("/");
  const group = L.markerClusterGroup
    ? L.markerClusterGroup({
      maxClusterRadius: zoom => zoom < 8 ? 76 : 40, showCoverageOnHover: false, animate: false, spiderfyDistanceMultiplier: 1.6,
      iconCreateFunction: cluster => icon(summary(cluster.getAllChildMarkers()), "map-cluster"),
    })
    : L.layerGroup();
  const form = document.getElementById("find-form");
  // A choice on the map replaces the other location filters.
  const choose = (name, value) => {
    for (const other of ["areaCode", "place", "zip", "rateCentre", "near"]) form.elements[other].value = other === name ? value : "";
    form.ask();
  };
  for (const [code, name, latitude, longitude] of codes.areaCodes) {
    const marker = L.marker([latitude, longitude], { icon: icon(code, ""), code, title: code + " " + name, alt: "Area code " + code });
    marker.on("click", () => choose("areaCode", code));
    group.addLayer(marker);
  }
  map.addLayer(group);
  if (!tiles) {
    L.geoJSON(outline, { interactive: false, style: { className: "map-land", weight: .8, fillOpacity: 1, color: null, fillColor: null } }).addTo(map);
    map.attributionControl.addAttribution("US Census, Natural Earth, GeoNames");
    const label = labelTowns(map, outline.towns);
    // The pins are placed in response to the same event.
    map.on("moveend", () => setTimeout(label));
    label();
  }
  map.on("click", event => choose("near", event.latlng.lat.toFixed(4) + "," + event.latlng.wrap().lng.toFixed(4)));
  for (const name of ["areaCode", "place", "zip", "rateCentre"]) form.elements[name].addEventListener("input", () => { form.elements.near.value = ""; });
  // Show the area code of the first result, unless the user chose it on the map.
  const follow = () => {
    const area = codes.areaCodes.find(([code]) => code === document.querySelector("[data-focus]")?.dataset.focus);
    if (!area || form.elements.near.value || map.getZoom() > 5 && map.getBounds().contains(area.slice(2))) return;
    map.setView(area.slice(2), 8, { animate: false });
  };
  document.addEventListener("results", follow);
  follow();
});
