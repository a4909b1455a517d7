/** Checks an installation’s claims against its nodes’ signatures. The installation only relays them, so it can drop one but not forge it. */

import { randomBytes } from 'node:crypto'
import { type Hex, recoverAddress, toHex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { nodeStatementsSchema, type VersionStatement, versionStatementDigest } from '../../protocol/attest/version-statement'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { actHash } from '../../protocol/deploy/transfer'
import type { Review } from './review-proposal'

export interface NodeCheck {
  status: 'confirmed' | 'not_checked' | 'mismatch'
  /** The result in sentences, with each node that did not confirm. */
  detail: string
}

/** Sends a challenge to the nodes. A proposal in a file has no way to do that. */
export type AskNodes = ((challenge: Hex) => Promise<unknown>) | undefined

interface Question {
  deployment: Hex
  /** The verified terms whose operators count. The installation’s list of nodes never does. */
  terms: DeploymentTerms
  judge(statement: VersionStatement): { verdict: 'confirms' | 'contradicts' | 'neither'; nonce: number | undefined }
  /** How many nodes may contradict before a missing quorum is a mismatch. */
  tolerated: number
}

const notChecked = (detail: string): NodeCheck => ({ status: 'not_checked', detail })

/** Checks that a quorum of nodes has the version that a proposal applies to. */
export function checkRunningVersion({ act, running: { act: base } }: Pick<Review, 'act' | 'running'>, ask: AskNodes): Promise<NodeCheck> {
  const parent = base.action === 'upgrade' ? base.replaces : undefined
  return askQuorum(ask, {
    // As many nodes as may lie must not be able to block the version that replaces them.
    deployment: act.deployment,
    terms: base.terms,
    tolerated: quorumOfTerms(base.terms).f,
    judge({ version }) {
      const nonce = version?.nonce
      // Another approver may have applied the proposal since it was read.
      if (version && [actHash(base), actHash(act)].includes(version.hash)) return { verdict: 'confirms', nonce }
      // A lower nonce alone does not show that a node is only behind, because a withheld version can have the higher one.
      const isBehind = !version || (parent ? version.hash === parent.hash : version.nonce < base.nonce)
      return { verdict: isBehind ? 'neither' : 'contradicts', nonce }
    },
  })
}

/** Checks that a quorum of nodes has recorded an applied act. Returns undefined for an act that changes neither terms nor status. */
export async function checkEffect({ act, running }: Pick<Review, 'act' | 'running'>, ask: AskNodes): Promise<NodeCheck | undefined> {
  if (!['upgrade', 'resume', 'close', 'transfer'].includes(act.action)) return undefined
  const terms = act.action === 'upgrade' ? act.terms : running.act.terms
  const { n, q } = quorumOfTerms(terms)
  return askQuorum(ask, {
    deployment: act.deployment,
    terms,
    tolerated: n - q,
    judge({ version, newestAct }) {
      const { nonce, hash } = (act.action === 'upgrade' ? version : newestAct) ?? {}
      // A node whose policy refuses a key change has it as its version, but not among its acts.
      if ((newestAct?.nonce ?? -1) < act.nonce) return { verdict: 'contradicts', nonce: newestAct?.nonce }
      return { verdict: hash === actHash(act) ? 'confirms' : (nonce ?? -1) > act.nonce ? 'neither' : 'contradicts', nonce }
    },
  })
}

async function askQuorum(ask: AskNodes, { deployment, terms, judge, tolerated }: Question): Promise<NodeCheck> {
  const operators = operatorsOf(terms)
  if (!operators) return notChecked('Simulated workers run the deployment, and the installation holds their keys.')
  if (!ask) return notChecked('Nodes cannot be asked about a file. Each checks it in “phat node tell”.')
  const challenge = toHex(randomBytes(32))
  const reply = await ask(challenge).catch((error: unknown) => Fault.from(error))
  if (reply instanceof Fault) return notChecked(`The installation did not relay the nodes’ statements. ${reply.message}`)
  const nodes = nodeStatementsSchema.safeParse(reply).data?.nodes ?? []
  const answers = await Promise.all(
    operators.map(async ({ name, address }) => {
      const { statement, problem } = nodes.find(({ operator }) => operator === address) ?? {}
      if (!statement)
        return { verdict: 'neither', note: `${name} ${problem === 'worker_silent' ? 'is reported as offline' : 'gave no statement'}.` }
      const hash = versionStatementDigest(deployment, challenge, statement)
      const signer = await recoverAddress({ hash, signature: statement.signature }).catch(() => undefined)
      if (signer?.toLowerCase() !== address) return { verdict: 'contradicts', note: `The statement of ${name} is forged or replayed.` }
      const { verdict, nonce } = judge(statement)
      return { verdict, note: nonce === undefined ? `${name} does not have the deployment.` : `${name} has action ${nonce} instead.` }
    }),
  )
  const count = (wanted: string) => answers.filter(({ verdict }) => verdict === wanted).length
  const { n, q } = quorumOfTerms(terms)
  const notes = answers.flatMap(({ verdict, note }) => (verdict === 'confirms' ? [] : note))
  return {
    status: count('confirms') >= q ? 'confirmed' : count('contradicts') > tolerated ? 'mismatch' : 'not_checked',
    detail: [`${count('confirms')} of ${n} nodes have just signed that they have it, and a quorum is ${q}.`, ...notes].join(' '),
  }
}

/** Words a check for the terminal. */
export const describeCheck = (subject: string, { status, detail }: NodeCheck): string =>
  `${subject}: ${{ confirmed: 'confirmed', not_checked: 'NOT CHECKED', mismatch: 'MISMATCH' }[status]}. ${detail}`

/** Refuses to approve after a mismatch, or with `isRequired` after any check that did not confirm. @throws {Fault} */
export function requireMatch(subject: string, check: NodeCheck, isRequired: boolean): void {
  if (check.status === 'mismatch')
    throw new Fault('version_mismatch', describeCheck(subject, check), {
      remedy: 'Do not approve it, because it could undo a version that it does not show. Tell the owner and the other approvers.',
    })
  if (isRequired && check.status !== 'confirmed')
    throw new Fault('version_unchecked', describeCheck(subject, check), { remedy: 'Nothing was approved. Fix that cause, and try again.' })
}
