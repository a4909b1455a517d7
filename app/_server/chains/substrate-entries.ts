import type { RouteCall, RouteResult, routes } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { substrateChainName } from '@/bricks/kit/chains/substrate-chains'
import { excerptOf, listEntries } from '@/bricks/kit/substrate/excerpt'
import { installation } from '../installation'

/** The list has more than a thousand entries, so it has only the start of each one’s documentation. */
const MAX_DOCS_LENGTH = { inList: 240, alone: 4_000 }

async function currentRuntime(id: string) {
  const chain = installation().substrateChains.get(id)
  if (chain) return chain.runtimeAt((await chain.final()).hash)
  throw new Fault('chain_unknown', `This installation has no RPC node for ${substrateChainName(id)}.`, {
    remedy: 'Add the chain on the Chains page.',
  })
}

const shorten = (text: string, max: number): string => (text.length > max ? `${text.slice(0, max - 1).trimEnd()}…` : text)

/** Lists the entries of a chain’s runtime at the finalized block. @throws {Fault} `chain_unknown`, `metadata_undecodable`. */
export async function listSubstrateEntries({
  params: { chain },
}: RouteCall<typeof routes.listSubstrateEntries>): Promise<RouteResult<typeof routes.listSubstrateEntries>> {
  const { specVersion, metadata } = await currentRuntime(chain)
  const summaryOf = (docs: string) => shorten(docs.trim().split('\n\n', 1).join('').replaceAll('\n', ' '), MAX_DOCS_LENGTH.inList)
  return { specVersion, entries: listEntries(metadata).map(({ docs, ...ref }) => ({ ...ref, docs: summaryOf(docs) })) }
}

/** Returns one entry’s excerpt and documentation. @throws {Fault} `entry_missing`, `entry_unsupported`, and those of the list. */
export async function readSubstrateEntry({
  params: { chain, ...ref },
}: RouteCall<typeof routes.readSubstrateEntry>): Promise<RouteResult<typeof routes.readSubstrateEntry>> {
  const { metadata } = await currentRuntime(chain)
  const entry = listEntries(metadata).find(({ kind, pallet, name }) => kind === ref.kind && pallet === ref.pallet && name === ref.name)
  return { excerpt: excerptOf(metadata, ref, { joinsWords: true }), docs: shorten(entry?.docs.trim() ?? '', MAX_DOCS_LENGTH.alone) }
}
