// A voice gateway on loopback through which people ring a station's line. It takes no calls.
import { randomUUID } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';

async function bound() {
  const socket = createSocket('udp4').unref().bind(0, '127.0.0.1');
  await once(socket, 'listening');
  return socket;
}

/** Restarts a station with a line, and resolves to a function that rings it from a number. */
export async function connectLine(county, station) {
  const [gateway, free] = await Promise.all([bound(), bound()]);
  const [own, line] = [gateway, free].map((s) => s.address().port);
  free.close();
  await county.configure(station, `carriers:\n  sip: {gateway: "127.0.0.1:${own}", listen: "127.0.0.1:${line}", lines: 2}\n`);
  return (number) => {
    const id = randomUUID();
    const media = `v=0\r\no=- 1 1 IN IP4 127.0.0.1\r\ns=-\r\nc=IN IP4 127.0.0.1\r\nt=0 0\r\nm=audio ${own} RTP/AVP 8\r\n`;
    const invite = [
      `INVITE sip:line@127.0.0.1:${line} SIP/2.0`,
      `Via: SIP/2.0/UDP 127.0.0.1:${own};branch=z9hG4bK${id}`,
      'Max-Forwards: 70',
      `From: <sip:${number}@127.0.0.1>;tag=gateway`,
      'To: <sip:line@127.0.0.1>',
      `Call-ID: ${id}`,
      'CSeq: 1 INVITE',
      `Contact: <sip:gateway@127.0.0.1:${own}>`,
      'Content-Type: application/sdp',
      `Content-Length: ${media.length}`,
    ];
    gateway.send([...invite, '', media].join('\r\n'), line, '127.0.0.1');
  };
}
