import type { RouteCall, RouteReply, routes } from '@/app/_schemas'
import { type Hex, hexSchema } from '@/bricks/kit'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import { compile, expandGraph, fittingTargets, makeBundle } from '@/engine/core'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { Refusal } from '../http/problem'
import { installation } from '../installation'
import { newestVersions } from '../queries/deployment-rows'
import { simulateExtrinsic } from './simulate-extrinsic'
import { simulateSlot } from './simulate-slot'

const SIMULATORS = { evm: simulateSlot, substrate: simulateExtrinsic }

/** Predicts the outcome of a dry run’s writes on their chains. @throws {Fault} `does_not_compile`, `engine_down`. */
export async function simulate({
  body: { graph, slots, deployment, committee },
}: RouteCall<typeof routes.simulate>): Promise<RouteReply<typeof routes.simulate>> {
  const { compiled, diagnostics } = compile(graph, catalogue)
  if (!compiled)
    throw new Refusal('does_not_compile', 'The workflow does not compile.', 'Fix the errors that the editor lists under Problems.', {
      diagnostics,
    })
  const { content } = makeBundle(compiled)
  const { chains, substrateChains } = installation()
  const terms = deployment ? (await newestVersions(database(), [deployment])).get(deployment)?.act.terms : undefined
  const accounts = await accountsOf(deployment)
  const expanded = expandGraph(graph).graph
  const fitted = { ...expanded, meta: { ...expanded.meta, targets: fittingTargets(expanded.meta.targets, content.settlements) } }
  const context = {
    graph: fitted,
    content,
    chains,
    substrateChains,
    accounts,
    deployment: deployment ?? null,
    terms,
    committee,
  }
  return { slots: await Promise.all(slots.map((slot) => SIMULATORS[familyOf(slot.chain)](slot, context))) }
}

/** Returns a deployment’s accounts on Substrate chains, by chain. */
async function accountsOf(deploymentId: Hex | undefined): Promise<Map<string, Hex>> {
  const rows = deploymentId ? await database().substrateAccount.findMany({ where: { deploymentId, status: 'open' } }) : []
  return new Map(rows.map(({ chain, address }) => [chain, hexSchema(32).parse(address)]))
}
