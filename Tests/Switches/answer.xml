<?xml version="1.0" encoding="ISO-8859-1" ?>
<!-- A switch that logs each call's URI and caller name. It refuses calls to `unavailable`, redirects those to
     `forwarded` to the gateway, and answers the rest. -->
<scenario name="Answer">
  <recv request="INVITE">
    <action>
      <ereg regexp="^INVITE sip:([^ ]*)" search_in="msg" assign_to="line,uri" />
      <ereg regexp="^ *([^&lt;]*)" search_in="hdr" header="From:" assign_to="line,name" />
      <ereg regexp="^INVITE sip:unavailable@" search_in="msg" assign_to="isUnavailable" />
      <ereg regexp="^INVITE sip:forwarded@" search_in="msg" assign_to="isForwarded" />
      <log message="[$uri] [$name]" />
    </action>
  </recv>
  <Reference variables="line" />
  <nop next="refuse" test="isUnavailable" />
  <nop next="redirect" test="isForwarded" />
  <send><![CDATA[

    SIP/2.0 200 OK
    [last_Via:]
    [last_From:]
    [last_To:];tag=[call_number]
    [last_Call-ID:]
    [last_CSeq:]
    Contact: <sip:test@[local_ip]:[local_port]>
    Content-Type: application/sdp
    Content-Length: [len]

    v=0
    o=- 1 1 IN IP4 [local_ip]
    s=-
    c=IN IP4 [local_ip]
    t=0 0
    m=audio [media_port] RTP/AVP 0

  ]]></send>
  <!-- A proxy can forward the BYE before the ACK. -->
  <recv request="ACK" optional="true" />
  <recv request="BYE" />
  <send next="end"><![CDATA[

    SIP/2.0 200 OK
    [last_Via:]
    [last_From:]
    [last_To:]
    [last_Call-ID:]
    [last_CSeq:]
    Content-Length: 0

  ]]></send>
  <label id="redirect" />
  <send next="refused"><![CDATA[

    SIP/2.0 302 Moved Temporarily
    [last_Via:]
    [last_From:]
    [last_To:];tag=[call_number]
    [last_Call-ID:]
    [last_CSeq:]
    Contact: <sip:+19005550100@192.0.2.20>
    Content-Length: 0

  ]]></send>
  <label id="refuse" />
  <send><![CDATA[

    SIP/2.0 503 Service Unavailable
    [last_Via:]
    [last_From:]
    [last_To:];tag=[call_number]
    [last_Call-ID:]
    [last_CSeq:]
    Content-Length: 0

  ]]></send>
  <label id="refused" />
  <recv request="ACK" />
  <label id="end" />
  <nop />
</scenario>
