import type { Hex } from 'viem'
import type { CopyProblem, OperatorRecord } from '../../interfaces'
import { quorumOf } from '../committee/committee'
import { isOnline } from './operator-uptime'

/** Whether a node keeps a deployment. It is `pending` from a change of either until the node has answered. */
export type CopyState = 'confirmed' | 'pending' | 'refused' | 'offline' | 'unknown'

/** Whether a deployment would survive the loss of its installation. */
export interface Recoverability {
  /** `pending`: it would not yet, and nothing is known to be wrong. */
  state: 'recoverable' | 'pending' | 'unrecoverable'
  /** How many nodes must keep it. */
  needed: number
  nodes: { name: string; address: Hex; copy: CopyState }[]
  /** What keeps it, or single nodes, from being recoverable. */
  problems: CopyProblem[]
}

/** What decides a deployment’s recoverability. */
export interface RecoveryFacts {
  /** The operators that its terms name. `answer` is null for a confirmation, and undefined if the node has not answered yet. */
  operators: { name: string; address: Hex; record: OperatorRecord | undefined; answer: CopyProblem | null | undefined }[]
  /** The names of the target chains that its operators do not control yet. */
  pendingChains: string[]
  /** The names of the target chains that are stored in the installation’s data folder. */
  embeddedChains: string[]
}

const listOf = (names: readonly string[]): string => new Intl.ListFormat('en-GB').format(names)

/** An offline node does not count even if it has confirmed a copy, because nothing shows that it still exists. */
function copyStateOf({ record, answer }: RecoveryFacts['operators'][number], nowMs: number): CopyState {
  if (!record) return 'unknown'
  if (!isOnline(record, nowMs)) return 'offline'
  if (answer === undefined) return 'pending'
  return answer === null ? 'confirmed' : 'refused'
}

const PROBLEMS: Partial<Record<CopyState, (names: readonly string[]) => CopyProblem>> = {
  offline: (names) => ({
    code: 'operator_not_ready',
    message: `${listOf(names)} ${names.length === 1 ? 'is' : 'are'} offline.`,
    remedy: 'Ask them to check “phat node status”, or replace them.',
  }),
  unknown: (names) => ({
    code: 'operator_unknown',
    message: `${listOf(names)} cannot connect to this installation.`,
    remedy: 'Ask an admin to add them with “phat operators add”, or replace them.',
  }),
}

/** Nodes that give the same reason share one problem. */
function refusalsOf(refusing: RecoveryFacts['operators']): CopyProblem[] {
  const byMessage = new Map(refusing.flatMap(({ answer }) => (answer ? [[answer.message, answer] as const] : [])))
  return [...byMessage.values()].map((problem) => {
    const names = refusing.filter(({ answer }) => answer?.message === problem.message).map(({ name }) => name)
    return { ...problem, message: `${listOf(names)}: ${problem.message}` }
  })
}

function chainProblemsOf({ pendingChains, embeddedChains }: RecoveryFacts): CopyProblem[] {
  const handover = {
    code: 'handover_pending',
    message: `Its operators do not control its targets on ${listOf(pendingChains)} yet.`,
    remedy: 'Keep the installation, the operators and any former operators running until the handover is on chain.',
  }
  const embedded = {
    code: 'chain_not_recoverable',
    message: `It writes to ${listOf(embeddedChains)}, which would be lost with the installation’s data folder.`,
    remedy: 'Make backups, or deploy to a chain that runs separately.',
  }
  return [...(pendingChains.length > 0 ? [handover] : []), ...(embeddedChains.length > 0 ? [embedded] : [])]
}

/** A deployment is recoverable if a quorum of its nodes is online and has confirmed its copy, and its targets would outlive the loss. */
export function assessRecoverability(facts: RecoveryFacts, nowMs: number): Recoverability {
  const operators = facts.operators
    .map((operator) => ({ ...operator, copy: copyStateOf(operator, nowMs) }))
    .sort((a, b) => a.name.localeCompare(b.name))
  const having = (...states: string[]) => operators.filter(({ copy }) => states.includes(copy))
  const { q: needed } = quorumOf(operators.length)
  const isPossible = having('confirmed', 'pending').length >= needed && facts.embeddedChains.length === 0
  const isComplete = having('confirmed').length >= needed && facts.pendingChains.length === 0
  const nodeProblems = Object.entries(PROBLEMS).flatMap(([state, describe]) =>
    having(state).length > 0 ? describe(having(state).map(({ name }) => name)) : [],
  )
  return {
    state: !isPossible ? 'unrecoverable' : isComplete ? 'recoverable' : 'pending',
    needed,
    nodes: operators.map(({ name, address, copy }) => ({ name, address, copy })),
    problems: [...nodeProblems, ...refusalsOf(having('refused')), ...chainProblemsOf(facts)],
  }
}
