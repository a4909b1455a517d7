import { deserialize, serialize } from 'node:v8'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { Fault } from '../../../bricks/kit'
import { Network, ordinaryNetwork } from '../../network/machine/network'
import { resumeStored } from '../../network/machine/stored-snapshot'
import { slashOf } from '../../network/offences/amounts'
import { censusOf, governanceOf } from '../../network/view'
import type { NetworkFigures, NetworkPlayer, NetworkWork, Slash } from '../../world'
import { packCensus } from './census'
import { packRoster, rosterNow } from './roster'

/** Plays a network in this thread, which others wait for meanwhile. */
export function playNetwork(): Omit<NetworkPlayer, 'stop'> {
  let open: Network | undefined
  const network = () => {
    if (open) return open
    throw new Fault('network_not_open', 'The thread that plays the network has begun anew.', {
      remedy: 'Nothing: it goes on from what is stored.',
      retry: true,
    })
  }
  return {
    async open({ seed, size, state, block, works }) {
      open = state ? resume(state) : new Network({ ...ordinaryNetwork, seed, workers: size, rule: 'ours' })
      const slashes: Slash[] = []
      for (const work of works) {
        open.run(work.block - open.block)
        slashes.push(...takeIn(open, work))
      }
      open.run(block - open.block)
      return { figures: figuresOf(open), slashes }
    },
    async play(blocks, works) {
      const slashes = works.flatMap((work) => takeIn(network(), work))
      network().run(blocks)
      return { figures: figuresOf(network()), slashes }
    },
    count: async () => packCensus(censusOf(network())),
    govern: async () => JSON.stringify(governanceOf(network())),
    save: async () => ({
      state: deflateRawSync(serialize(network().snapshot()), { level: 1 }),
      roster: packRoster(rosterNow(network())),
    }),
  }
}

/** Who ran something counts as computing until demand and supply next meet; who did wrong loses a part of its V. */
function takeIn({ parts: { economy }, demand }: Network, { worked, offences }: NetworkWork): Slash[] {
  for (const worker of worked) demand.ran(worker)
  return offences.map((offence) => ({ ...offence, pha: economy.slash(offence.worker, (value) => slashOf(offence.level, value)) }))
}

function resume(state: Uint8Array): Network {
  try {
    // A later Node reads what an earlier one has serialized.
    return resumeStored(deserialize(inflateRawSync(state)))
  } catch (cause) {
    throw new Fault('network_damaged', 'Its stored state cannot be read.', { remedy: 'It begins anew. Runs do not depend on it.', cause })
  }
}

function figuresOf(network: Network): NetworkFigures {
  const { blocks, workers, online, totalV, paid, treasury, slashed } = network.summary()
  return { blocks, workers, online, totalV, paid, treasury, slashed }
}
