<!-- Replaces autoload_configs/enum.conf.xml, whose default sends dialed numbers to the public e164.org. -->
<configuration name="enum.conf" description="ENUM lookups at the route server">
  <settings>
    <param name="default-root" value="e164.arpa"/>
    <param name="default-isn-root" value="e164.arpa"/>
    <!-- The route server, which must use port 53. Repeat the line for a second one. -->
    <param name="nameserver" value="127.0.0.153"/>
    <param name="query-timeout-ms" value="200"/>
    <param name="query-timeout-retry" value="2"/>
    <!-- Without this, the module keeps pointing at the nameserver text that reloadxml has freed. -->
    <param name="auto-reload" value="true"/>
  </settings>
  <routes>
    <!-- The peers. Subscribers choose their SIP addresses, so never list a host that would bill you for any number.
         Allow no other parameters, because maddr would replace the host. A redirect could too, so follow none.
         Give a peer ten seconds to ring, or one that is down holds the call for over 30. -->
    <route service="E2U+sip"
           regex="^(sip:[-+._A-Za-z0-9]+@(?:sbc\.example\.net|sbc\.example\.org)(?::\d+)?(?:;user=phone|;transport=(?:udp|tcp))*)$"
           replace="{outbound_redirect_fatal=true,progress_timeout=10}sofia/external/$1"/>
    <!-- The gateway that routes calls by LRN. dialplan.xml names it too. -->
    <route service="E2U+pstn:tel"
           regex="^tel:(\+\d+;npdi(?:;rn=\+\d+|;rn=[0-9A-F]+;rn-context=\+\d+)?)$"
           replace="sofia/external/sip:$1@192.0.2.20;user=phone"/>
  </routes>
</configuration>
