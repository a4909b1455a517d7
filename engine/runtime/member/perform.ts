import { type Brick, Fault, type Host, RecipientsFault } from '../../../bricks/kit'
import { reachedHosts } from '../../../bricks/kit/definition/permissions'
import type { EffectResult, EffectTask, MemberTask } from '../../interfaces'
import { evaluateAfterWrite, idleWrites, outputsOfResult } from '../../protocol/attest/after-write'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { quorumOfTerms } from '../../protocol/deploy/terms'
import { inputTypesOf } from '../../protocol/evaluate/program'
import { permitMail, permitOnly } from '../../protocol/observe/permit'
import { mailWithSecrets, withSecrets } from '../../protocol/observe/secrets'
import { hashOf } from '../../protocol/observe/witness'
import { MAX_EFFECT_AGE_MS } from '../../protocol/record/effect-limits'
import type { Bundle, BundleStep } from '../../workflow/bundle/bundle'
import { isHarmfulIfRepeated } from '../../workflow/compile/reach-of-changes'
import { findBrick } from '../../workflow/compile/resolve'
import { dependsOnChangedStep } from '../../workflow/upgrade/compare-inputs'
import type { SimulatedDeps } from './deps'
import { evaluateProposal } from './evaluate-proposal'
import { injectedFaultOf } from './fault-injection'
import { simulatedCrashFault } from './observe'
import { openSecrets, tokensOf } from './open-secrets'
import { refuse } from './refuse'

/**
 * Handles a perform request as the member selected for an effect: verifies that a quorum attested this exact outcome, computes the effect’s
 * inputs independently and performs it. The installation also performs the effects of named operators, because it holds the owner’s secrets.
 */
export async function performAsMember(
  task: MemberTask,
  { step: id, agreement, attestations, recipients, decided }: EffectTask,
  deps: SimulatedDeps,
): Promise<EffectResult> {
  const { run, deployment, prepared } = task
  if (injectedFaultOf(task, deps)?.kind === 'crash') throw simulatedCrashFault()
  // The quorum checked that the trigger was fresh when it signed. A retry is limited by the age of the observations instead.
  // The admin may have changed a delivery’s gas since, which is no input of an effect, or the deployment its keys.
  const graceMs = MAX_EFFECT_AGE_MS + Math.max(0, (decided?.atMs ?? 0) - agreement.nowMs)
  const evaluated = await evaluateProposal(task, agreement, deps, { graceMs, ignoresGas: true, isPast: true })
  const { bundle, catalogue, terms, outcome } = evaluated
  const step = bundle.content.plan.steps.find((one) => one.id === id)
  const writes = [...outcome.reports.map(({ node }) => node), ...idleWrites(bundle, outcome.traces)]
  const write = decided && decided.node === step?.after && writes.includes(decided.node) ? decided : undefined
  if ((write?.atMs ?? evaluated.agreement.nowMs) + MAX_EFFECT_AGE_MS < deps.clock.nowMs()) throw refuse('The effect was due too long ago.')
  const members = new Set<string>(prepared.committee.members.map(({ address }) => address))
  const signers = attestations.flatMap(({ slot, signature }) => {
    const signer = slot === OUTCOME_SLOT ? deps.recover(outcome.outcomeDigest, signature) : null
    return signer && members.has(signer) ? [signer] : []
  })
  const { q } = quorumOfTerms(terms)
  if (new Set(signers).size < q) throw refuse(`Only ${new Set(signers).size} of ${q} members signed this outcome.`)
  const signed = { bundle, catalogue, agreement: evaluated.agreement, trigger: run.input, traces: outcome.traces }
  const trace = (write ? await evaluateAfterWrite(signed, write.node, outputsOfResult(write.result)) : outcome).traces[id]
  const brick = step && findBrick(catalogue, step.brick, step.version)
  if (!step || !brick?.effect || trace?.state !== 'ok' || outcome.kind === 'fail') throw refuse(`The outcome has no effect at ${id}.`)
  // The signed outcome does not cover an effect’s inputs, and an earlier attempt may have arrived with another spelling of an id.
  if (isHarmfulIfRepeated(brick) && dependsOnChangedStep(bundle.content, id))
    throw refuse(
      'A brick has changed since this run was signed, so it could now send other values.',
      'Check its receiver, and send it by hand.',
    )
  const performing = brick.effect.perform({
    config: step.config,
    inputs: trace.inputs,
    inputTypes: inputTypesOf(step, bundle.content.types),
    host: hostFor(task, bundle, { brick, config: step.config }, deps),
    deployment: deployment.id,
    run: run.id,
    idempotencyKey: hashOf('phat.effect/1', { run: run.id, step: id }),
    nowMs: evaluated.agreement.nowMs,
    recipients: recipients ?? undefined,
    ignoreBodyErrors: deps.ignoreBodyErrors,
  })
  return performing.then((result) => ({ ok: true, ...(typeof result === 'string' ? { line: result } : result) }), failedAttempt)
}

function failedAttempt(error: unknown): EffectResult {
  const fault = Fault.from(error)
  const recipients = fault instanceof RecipientsFault ? fault.recipients : null
  return { ok: false, fault: fault.toJSON(), retryAfterMs: fault.retryAfterMs ?? 0, recipients }
}

/** Builds the `Host` for one effect, restricted to that brick’s own hosts, secrets and limits rather than those of the whole bundle. */
function hostFor(
  task: MemberTask,
  bundle: Bundle,
  { brick, config }: { brick: Brick; config: BundleStep['config'] },
  deps: SimulatedDeps,
): Partial<Host> {
  const { secrets: names = [], ...declared } = brick.permissions?.(config) ?? {}
  const signed = new Set(bundle.content.permissions.hosts)
  const permissions = { hosts: reachedHosts(declared).filter((host) => signed.has(host)), chainsRead: [], gatewayTrust: false }
  const limits = { requests: 0, bytes: 0, timeMs: 0, ...brick.limits?.(config) }
  const secrets = openSecrets({ ...task, secrets: task.secrets.filter(({ name }) => names.includes(name)) }, bundle, deps)
  const capabilities: Partial<Host> = {
    http: permitOnly(withSecrets(deps.http, secrets, () => deps.clock.nowMs()).using(tokensOf(task, deps)), { permissions, limits }),
    mail: permitMail(mailWithSecrets(deps.mail, secrets), permissions, limits),
  }
  const missing = brick.needs.find((need: string) => !(need in capabilities))
  if (missing !== undefined)
    throw new Fault('not_lent', `${brick.title} needs “${missing}”, which effects cannot access.`, {
      remedy: 'Report this as a bug in the brick.',
    })
  return capabilities
}
