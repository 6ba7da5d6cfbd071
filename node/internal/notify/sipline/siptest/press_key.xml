<?xml version="1.0" encoding="UTF-8"?>
<scenario name="pick up and press a key">
  <recv request="OPTIONS" optional="true" next="ok"/>
  <recv request="INVITE" rrs="true">
    <action>
      <ereg regexp=".*" search_in="hdr" header="From:" assign_to="line"/>
      <ereg regexp=".*" search_in="hdr" header="To:" assign_to="phone"/>
      <log message="begin [clock_tick] [$phone]"/>
    </action>
  </recv>
  <send><![CDATA[
    SIP/2.0 180 Ringing
    [last_Via:]
    [last_From:]
    [last_To:];tag=[call_number]
    [last_Call-ID:]
    [last_CSeq:]
    Content-Length: 0
  ]]></send>
  <send retrans="500"><![CDATA[
    SIP/2.0 200 OK
    [last_Via:]
    [last_From:]
    [last_To:];tag=[call_number]
    [last_Call-ID:]
    [last_CSeq:]
    Contact: <sip:[local_ip]:[local_port]>
    Content-Type: application/sdp
    Content-Length: [len]

    v=0
    o=- 1 1 IN IP4 [local_ip]
    s=-
    c=IN IP4 [media_ip]
    t=0 0
    m=audio [media_port] RTP/AVP 8 101
    a=rtpmap:8 PCMA/8000
    a=rtpmap:101 telephone-event/8000
  ]]></send>
  <recv request="ACK"/>
  <pause/>
  <!-- To send a key within the sound, SIPp would need a raw socket. -->
  <send retrans="500"><![CDATA[
    INFO [next_url] SIP/2.0
    Via: SIP/2.0/UDP [local_ip]:[local_port];branch=[branch]
    From:[$phone];tag=[call_number]
    To:[$line]
    Call-ID: [call_id]
    CSeq: 1 INFO
    Max-Forwards: 70
    Content-Type: application/dtmf-relay
    Content-Length: [len]

    Signal=[digit]
    Duration=160
  ]]></send>
  <recv response="200" optional="true"/>
  <recv request="BYE">
    <action><log message="end [clock_tick]"/></action>
  </recv>
  <label id="ok"/>
  <send><![CDATA[
    SIP/2.0 200 OK
    [last_Via:]
    [last_From:]
    [last_To:]
    [last_Call-ID:]
    [last_CSeq:]
    Content-Length: 0
  ]]></send>
</scenario>
