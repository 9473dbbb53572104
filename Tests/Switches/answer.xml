<?xml version="1.0" encoding="ISO-8859-1" ?>
<!-- A switch that logs each call's user part and caller name. It answers every call but those to `unavailable`. -->
<scenario name="Answer">
  <recv request="INVITE">
    <action>
      <ereg regexp="^INVITE sip:([^@]*)@" search_in="msg" assign_to="line,user" />
      <ereg regexp="^ *([^&lt;]*)" search_in="hdr" header="From:" assign_to="line,name" />
      <ereg regexp="^INVITE sip:unavailable@" search_in="msg" assign_to="isUnavailable" />
      <log message="[$user] [$name]" />
    </action>
  </recv>
  <Reference variables="line" />
  <nop next="refuse" test="isUnavailable" />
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
  <recv request="ACK" />
  <label id="end" />
  <nop />
</scenario>
