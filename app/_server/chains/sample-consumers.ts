import { formatUnits } from 'viem'
import { hex32 } from '@/app/_schemas'
import { loadBundle } from '@/engine/core'
import { answerOf, requestContractOf } from '@/engine/server'
import { bundleTexts } from '../bundles/bundles'
import { catalogue } from '../catalogue'
import { database } from '../database'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { newestVersions } from '../queries/deployment-rows'
import { findChain } from './chain-reads'

const PRICE_DECIMALS = 8
/** Routers are looked for among this many of the newest deployments. */
const MAX_DEPLOYMENTS = 100

/** Makes a sample consumer send a request. @throws {Fault} `chain_unknown`, and the faults of the engine’s `sendSampleRequest`. */
export async function sendSampleRequest({ params: { chain }, body }: Call<'sendSampleRequest'>): Reply<'sendSampleRequest'> {
  const { hash, blockNumber, requestId } = await installation().sendSampleRequest(findChain(chain).settings, body)
  return { transaction: hash, block: Number(blockNumber), requestId }
}

/** Sets whether a sample consumer’s callback reverts. @throws {Fault} `chain_unknown`, `samples_missing`, `sample_not_emitted`. */
export async function changeSampleConsumer({ params, body }: Call<'changeSampleConsumer'>): Reply<'changeSampleConsumer'> {
  const { hash, blockNumber } = await installation().setSampleFailing(findChain(params.chain).settings, params.kind, body.isFailing)
  return { transaction: hash, block: Number(blockNumber) }
}

/** Lists the sample consumers with their last results. @throws {Fault} `chain_unknown`, `samples_missing`. */
export async function listSampleConsumers({ params: { chain } }: Call<'listSampleConsumers'>): Reply<'listSampleConsumers'> {
  const { upkeep, functions, anyApi, vrf, cre, payout } = await installation().readSampleConsumers(findChain(chain))
  return {
    upkeep,
    functions: withDecimalPrice(functions),
    anyApi: withDecimalPrice(anyApi),
    vrf: { ...vrf, words: vrf.words.map(String) },
    cre: withDecimalPrice(cre),
    payout,
    routers: await listRouters(chain),
  }
}

const withDecimalPrice = <State extends { price: bigint | null }>({ price, ...state }: State) => ({
  ...state,
  price: price === null ? null : formatUnits(price, PRICE_DECIMALS),
})

async function listRouters(chain: string) {
  const db = database()
  const deployments = await db.deployment.findMany({
    where: { status: { not: 'closed' } },
    select: { id: true, name: true },
    orderBy: [{ createdMs: 'desc' }, { id: 'desc' }],
    take: MAX_DEPLOYMENTS,
  })
  const versions = await newestVersions(
    db,
    deployments.map(({ id }) => id),
  )
  const texts = await bundleTexts(
    db,
    [...versions.values()].map(({ bundleId }) => bundleId),
  )
  return deployments.flatMap((deployment) => {
    const version = versions.get(deployment.id)
    const text = texts.get(version?.bundleId ?? '')
    // A cheap text search skips most bundles first, because `loadBundle` verifies a hash.
    if (!version || !text?.includes('"functions"')) return []
    const { content } = loadBundle(text, catalogue, version.bundleId)
    const answer = answerOf(content)
    if (answer?.protocol !== 'functions' || answer.chain !== chain) return []
    const address = requestContractOf(content, version.act.terms, hex32.parse(deployment.id))
    return address ? [{ address, deployment }] : []
  })
}
