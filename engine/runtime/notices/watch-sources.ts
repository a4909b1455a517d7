import type { Hex } from 'viem'
import { readBundle } from '../../bundle/make-bundle'
import type { Catalogue } from '../../compile/resolve'
import type { Incident, Store, Watched } from '../../world'
import { goneSources } from './gone-sources'

/** A source is looked at this seldom, and is gone once it was so at two runs this far apart. */
const apartMs = 600_000
/** Replies are long: with many deployments each waits for its turn. */
const maxBatchSize = 30

/** Looks now and then at what the sources of deployments answer. */
export function watchSources({ store, catalogue }: { store: Store; catalogue: Catalogue }) {
  const seen = new Map<Hex, { atMs: number; troubles: Incident[] }>()

  async function look(one: Watched): Promise<Incident[]> {
    const runs = await store.answersOf(one.id, apartMs)
    if (runs.length < 2) return []
    const { content } = readBundle(await store.bundleText(one.bundleId), one.bundleId)
    return goneSources(one, content, catalogue, runs)
  }

  return {
    /** The sources that are gone, by what is known now; undefined for a deployment that this engine has not looked at yet. */
    of: (id: Hex): Incident[] | undefined => seen.get(id)?.troubles,
    async look(watched: readonly Watched[], nowMs: number): Promise<void> {
      const ids = new Set(watched.map(({ id }) => id))
      for (const id of seen.keys()) if (!ids.has(id)) seen.delete(id)
      const lookedMs = ({ id }: Watched) => seen.get(id)?.atMs ?? 0
      const due = watched.filter((one) => nowMs - lookedMs(one) >= apartMs).sort((a, b) => lookedMs(a) - lookedMs(b))
      for (const one of due.slice(0, maxBatchSize)) seen.set(one.id, { atMs: nowMs, troubles: await look(one) })
    },
  }
}
