<?xml version="1.0"?>
<!-- The least that FreeSWITCH needs around the shipped files. Its default configuration contacts public servers. -->
<document type="freeswitch/xml">
  <section name="configuration">
    <X-PRE-PROCESS cmd="include" data="enum.conf.xml"/>
    <configuration name="modules.conf">
      <modules>
        <load module="mod_logfile"/>
        <load module="mod_dptools"/>
        <load module="mod_dialplan_xml"/>
        <load module="mod_enum"/>
        <load module="mod_curl"/>
        <load module="mod_sofia"/>
      </modules>
    </configuration>
    <configuration name="logfile.conf">
      <profiles>
        <profile name="default"><mappings><map name="all" value="all"/></mappings></profile>
      </profiles>
    </configuration>
    <configuration name="acl.conf">
      <network-lists>
        <list name="callers" default="deny"><node type="allow" cidr="192.0.2.0/28"/></list>
      </network-lists>
    </configuration>
    <configuration name="sofia.conf">
      <profiles>
        <profile name="external">
          <settings>
            <param name="sip-ip" value="192.0.2.10"/>
            <param name="rtp-ip" value="192.0.2.10"/>
            <param name="sip-port" value="5060"/>
            <param name="codec-prefs" value="PCMU"/>
            <param name="apply-inbound-acl" value="callers"/>
            <param name="context" value="e164"/>
          </settings>
        </profile>
      </profiles>
    </configuration>
  </section>
  <section name="dialplan">
    <X-PRE-PROCESS cmd="include" data="dialplan.xml"/>
  </section>
</document>
