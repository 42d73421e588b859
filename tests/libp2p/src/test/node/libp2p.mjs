// Makes js-libp2p nodes that listen on loopback and know nobody: no bootstrap list, no discovery, no telemetry.
import { generateKeyPair } from '@libp2p/crypto/keys';
import { gossipsub } from '@libp2p/gossipsub';
import { identify, identifyPush } from '@libp2p/identify';
import { mplex } from '@libp2p/mplex';
import { noise } from '@libp2p/noise';
import { ping } from '@libp2p/ping';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import { createLibp2p } from 'libp2p';

/** Starts a node. `gossip` has options for its GossipSub router. */
export async function start({ key = 'Ed25519', muxer = 'yamux', gossip = {} }) {
  return createLibp2p({
    privateKey: await generateKeyPair(key),
    addresses: { listen: ['/ip4/127.0.0.1/tcp/0'] },
    transports: [tcp()],
    connectionEncrypters: [noise()],
    // By default, mplex hangs up on a peer that opens five streams in a second, and libp2p on five connections.
    streamMuxers: [muxer === 'mplex' ? mplex({ disconnectThreshold: 100 }) : yamux()],
    connectionManager: { inboundConnectionThreshold: 100 },
    services: { identify: identify(), push: identifyPush(), ping: ping(), pubsub: gossipsub(gossip) },
  });
}
