import { bricks } from '../../../bricks'
import { IN_ENCLAVE_FEATURE } from '../../protocol/deploy/node-release'
import { operatorNeeds } from '../../protocol/deploy/operator-needs'
import { operatorsOf } from '../../protocol/deploy/terms'
import { OWN_RUNTIME } from '../../runtime/own-runtime'
import type { DeployRequest } from '../../runtime/use-cases/deploy'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { catalogueOf } from '../../workflow/compile/resolve'
import type { Store } from '../prisma/store'

/** Adds the operators that a request names, as if their nodes had polled and had all that it needs. For tests whose nodes do not poll. */
export async function readyOperators(store: Store, { signed: { act }, bundleText }: DeployRequest): Promise<void> {
  if (!('terms' in act)) return
  for (const operator of operatorsOf(act.terms) ?? []) {
    const { content } = readBundle(bundleText, act.terms.bundleId)
    const needs = operatorNeeds(content, act.terms, act.owner, catalogueOf(bricks))
    const about = {
      ...OWN_RUNTIME,
      bricks: Object.fromEntries(needs.bricks.map(({ id }) => [id, needs.bricks.filter((one) => one.id === id).map((one) => one.version)])),
      chains: needs.chains,
      secrets: needs.secrets.map((secret) => ({ ...secret, owner: act.owner })),
      owners: [act.owner],
      features: act.terms.enclave ? [IN_ENCLAVE_FEATURE] : [],
    }
    await store.deleteOperator(operator.address)
    await store.saveOperator({ ...operator, source: 'added' }, Date.now())
    await store.recordPoll({ address: operator.address, about, signedMs: 1, atMs: Date.now(), maxGapMs: 0 })
  }
}
