<!-- A FreeSWITCH dialplan that routes calls by ENUM. It adds the caller's name, and sends each call to the first of these:
       1. The number's SIP addresses, if their hosts are peers in enum.conf.xml.
       2. The gateway, with the number's LRN, as sip:+12125550123;npdi;rn=+12125550000@GATEWAY;user=phone.
       3. The gateway, without npdi, so that the next carrier looks the number up.

     Copy this file to dialplan/e164.xml, load mod_enum and mod_curl, and send your own callers to the context e164.
     It was checked against the source of FreeSWITCH 1.10.12, but has never been run. -->
<include>
  <context name="e164">
    <!-- A call keeps the name that it came with if it is private, or no name is known. mod_cidlookup would replace it
         with UNKNOWN, and can't send an API key. -->
    <extension name="caller name" continue="true">
      <condition field="${privacy_hide_number}" expression="^(?!true)"/>
      <condition field="caller_id_number" expression="^\+?\d{10,15}$"/>
      <!-- The node that has the caller names. If it uses HTTPS, copy the cluster's ca.pem to cacert.pem in certs_dir.
           For more than 60 calls a minute, add an API key with the scope showNumber after "secure", as
           append_headers 'Authorization: Bearer API_KEY'. The debug level logs it. -->
      <condition field="${curl(http://127.0.0.1:8441/v1/numbers/${caller_id_number}/cnam?format=text timeout 1 secure)}"
                 expression="^([-A-Z0-9 &amp;',./#+!]{1,15})$">
        <action application="set" data="effective_caller_id_name=$1"/>
      </condition>
    </extension>

    <extension name="enum">
      <condition field="destination_number" expression="^(?:\+?1)?([2-9]\d{9})$">
        <action application="set" data="hangup_after_bridge=true"/>
        <action application="set"
                data="continue_on_fail=NORMAL_TEMPORARY_FAILURE,RECOVERY_ON_TIMER_EXPIRE,NETWORK_OUT_OF_ORDER"/>
        <!-- Use the enum dialplan. Ten SIP addresses can overflow a buffer in the enum application and in enum_auto. -->
        <action application="execute_extension" data="+1$1 enum"/>
        <action application="bridge" data="sofia/external/sip:+1$1@192.0.2.20;user=phone"/>
      </condition>
    </extension>
  </context>
</include>
