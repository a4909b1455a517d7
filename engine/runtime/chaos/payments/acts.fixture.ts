// An owner’s signed acts. Each takes its nonce from the installation, as the app and the CLI do, so a restore affects it.

import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { DeploymentTerms } from '../../../protocol/deploy/act'
import { recoveryRequestMessage } from '../../../protocol/deploy/recovery-request'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { answerOf } from '../../../protocol/settle/answers/request-contract'
import { loadVersion } from '../../runs/load'
import { bundleOf, type TestOwner } from '../../testing/installation.fixture'
import { secondGeneration } from '../../testing/second-generation.fixture'
import { createDeploymentCache } from '../../use-cases/deployment-cache'
import { createRunRateLimiter } from '../../use-cases/limits/run-rate-limit'
import { createRecoveryCases } from '../../use-cases/recovery/create-recovery-cases'
import { CHAIN } from '../model/chain.fixture'
import type { ModelEngine } from '../model/engine.fixture'
import { OPERATORS } from '../model/open-model.fixture'
import type { Job } from './ledger.fixture'
import { graphOf, ROUND_MS } from './workflows.fixture'

const ACT_LIFE_MS = 600_000
/** The codes with which a manual run may be refused. */
export const BUSY = ['not_running', 'run_under_way']

type Action =
  | { action: 'pause' | 'resume'; catchUp?: true }
  | { action: 'run'; values?: { name: string; type: string; value: string }[] }
  | { action: 'retry'; run: Hex; slot: number; unpaid?: true; paydayMs?: number }

async function envelopeOf({ api, instance, clock }: ModelEngine, { key }: TestOwner) {
  const { nextNonce: nonce } = await api().owner(key)
  return { instance, owner: key, nonce, expiryMs: clock.nowMs() + ACT_LIFE_MS, text: { version: 2 as const, name: 'A feed', address: key } }
}

export const act = async (engine: ModelEngine, { owner, deployment }: Job, action: Action) =>
  engine.api().act(owner.sign({ ...(await envelopeOf(engine, owner)), deployment, ...action }))

/** Returns a handler that records a refusal with one of `codes` in a job’s log, and throws any other error. */
export const refusedAs =
  (job: Job, ...codes: string[]) =>
  (error: unknown): undefined => {
    if (!(error instanceof Fault && codes.includes(error.code))) throw error
    job.log.push(`  refused: ${error.message}`)
  }

/** Returns what the installation shows of a deployment. */
export async function statusOf(engine: ModelEngine, { deployment }: Job) {
  const { version, status } = await engine.api().getDeployment(deployment)
  const { terms } = await loadVersion(engine.deps(), deployment, version)
  return { version, isPaused: status === 'paused', hasNodes: Boolean(operatorsOf(terms)) }
}

/** Deploys a job, or upgrades it if it has a deployment. */
export async function deploy(
  engine: ModelEngine,
  { owner, workflow, places, deployment }: Pick<Job, 'owner' | 'workflow' | 'places'> & Partial<Job>,
  { revision, hasNodes }: { revision: number; hasNodes: boolean },
): Promise<Hex> {
  const { nonce } = await envelopeOf(engine, owner)
  const graph = graphOf(workflow, places, revision)
  const answer = workflow.answers && answerOf(bundleOf(graph).content)
  const contract = graph.nodes.some(({ brick }) => brick === 'safe-calls') ? 'safe' : (answer?.contract ?? places.payroll)
  const terms: Partial<DeploymentTerms> = {
    ...secondGeneration(hasNodes ? OPERATORS : []),
    ...(hasNodes && deployment && (await engine.api().hasStateToCarry(deployment)) && { carriesState: true }),
    validityMs: 2 * ROUND_MS,
    targets: { [`pay${revision}`]: [{ chain: CHAIN, contract }] },
  }
  return engine.deploy({ ...owner, sign: (unsigned) => owner.sign({ ...unsigned, nonce }) }, graph, terms, deployment)
}

/** Does what `phat recover` does. Returns whether the nodes had a newer record of the deployment than the installation. */
export async function recover(engine: ModelEngine, { owner, deployment }: Job): Promise<boolean> {
  const deps = engine.deps()
  const known = createDeploymentCache({ ...deps, openSecrets: async () => [] })
  const chainReads = { request: () => Promise.reject(new Error('A recovery retries no event.')) }
  const cases = createRecoveryCases({ ...deps, known, chainReads, runs: createRunRateLimiter(undefined), instance: engine.api().instance })
  const unsigned = { instance: engine.instance, owner: owner.key, address: owner.key, expiryMs: deps.clock.nowMs() + ACT_LIFE_MS }
  const request = { request: unsigned, signature: owner.signText(recoveryRequestMessage(unsigned)) }
  try {
    const [offer] = (await cases.findRecoverable(request)).deployments
    if (!offer) return false
    const { move, termsAct, status } = offer
    const transfer = { action: 'transfer' as const, ...(await envelopeOf(engine, owner)), deployment, move, termsAct, status }
    await cases.acceptTransfer({ request, signed: { act: transfer, signature: owner.sign(transfer).signature } })
    return true
  } finally {
    await known.close()
  }
}
