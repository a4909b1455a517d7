import { existsSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { foreignKeys } from './warnings.mjs'

const LOOK_AGAIN_MS = 2_000

/**
 * What is left to do here with ENGINE=external. An installation that was set up gets no new keys: its own may be on the engine’s machine alone.
 * @param {string} home @param {string | null} instance whose the database is
 */
export function partsBesideWeb(home, instance) {
  const knowsChains = existsSync(path.join(home, 'contracts.json')) || existsSync(path.join(home, 'chains.json'))
  const setUp = !knowsChains && (instance === null || existsSync(path.join(home, 'keys.json')))
  return { setUp, localChain: (setUp && instance === null) || existsSync(path.join(home, 'chain')) }
}

/** @param {number} count */
const inWords = (count) =>
  count === 0
    ? 'none runs, so no workflow does. Start “npx phat engine” elsewhere; “npx phat pack-engine FILE” packs what it needs'
    : `${count} ${count === 1 ? 'runs' : 'run'} elsewhere`

/**
 * Says how many engines run, now and whenever that changes.
 * @param {() => Promise<number>} count @param {(line: string) => void} say @returns {Promise<number>} how many do now
 */
async function watchEngines(count, say) {
  let told = await count().catch(() => 0)
  say(inWords(told))
  void (async () => {
    for (;;) {
      await sleep(LOOK_AGAIN_MS, undefined, { ref: false })
      const now = await count().catch(() => told)
      if (now !== told) say(inWords(now))
      told = now
    }
  })()
  return told
}

/**
 * Says what the web app lacks to be of use, and keeps telling of engines.
 * @param {import('./services.mjs').Context} context @param {() => Promise<{ instance: string | null, engines: number }>} occupants
 * @returns {Promise<string | undefined>} in a few words; undefined when nothing lacks
 */
export async function watchElsewhere({ options: { home }, env, say }, occupants) {
  /** @type {string | undefined} */
  let foreign
  // At every look: a new database becomes that of the first engine, which may come later.
  const count = async () => {
    const { instance, engines } = await occupants()
    const found = foreignKeys(home, instance)
    if (found !== undefined && found !== foreign) say('keys', found)
    foreign = found
    return engines
  }
  const engines = await watchEngines(count, (line) => say('engine', line))
  if (foreign !== undefined) return 'the web app runs, but with the keys of another installation'
  const hasFirst = env.CHAIN_RPC_URL !== undefined && existsSync(path.join(home, 'contracts.json'))
  if (hasFirst || existsSync(path.join(home, 'chains.json')))
    return engines > 0 ? undefined : 'the web app is ready, and waits for an engine'
  say('chain', `none is known here. Put the engine’s contracts.json into ${home}, and start again with its CHAIN_RPC_URL`)
  return 'the web app runs, but knows no chain'
}
