import type { Hex } from 'viem'
import type { Exchange } from '../observe/observation'
import type { OperatorStop } from '../record/statuses'

/** One click that mends a trouble: settings of a brick that change, `null` for one that goes. */
export interface NoticeFix {
  title: string
  node: string
  settings: Readonly<Record<string, unknown>>
}

/** Something that an owner is told of. */
export interface Incident {
  deploymentId: Hex
  /** Empty for the deployment itself; else the brick and the source meant. */
  subject: string
  code: string
  text: string
  remedy: string
  /** What is said once it is over. */
  overText: string
  mend: NoticeFix | null
  sinceMs: number
}

/**
 * A trouble, and what its owner knows of it. `new`: nothing yet. `told`: that it began. `over`: that it began, but not that it is over. `rest`: all;
 * it is kept for a while, so that what comes and goes is not told each time.
 */
export interface NoticeRecord extends Incident {
  state: 'new' | 'told' | 'over' | 'rest'
  /** When a message about it was last taken. */
  toldMs: number | null
  /** Attempts in a row that failed. */
  tries: number
  /** When the next message or attempt may follow. */
  nextMs: number
  /** Why the last message could not be sent. */
  problem: string | null
}

/** A deployment that runs, with what its troubles follow from. */
export interface Watched {
  id: Hex
  owner: Hex
  name: string
  bundleId: string
  /** When it was last deployed, resumed or changed. */
  sinceMs: number
  /** When the newest run ended that wrote something; null for none. */
  writtenMs: number | null
  /** The newest run that ended. */
  lastRun: { id: Hex; reason: string } | null
  failing: { runs: number; code: string; reason: string; remedy: string; sinceMs: number } | null
}

/** A deployment that does not run, whose owner may not know why. */
export interface Stopped extends Pick<Watched, 'id' | 'owner' | 'name'> {
  /** Null when the operator has let it go on, and its owner’s own pause is left. */
  stop: OperatorStop | null
}

/** The newest run with one code that tells of something on a chain which a running version did not act on. */
export interface PassedOver {
  deployment: Hex
  code: string
  reason: string
  remedy: string
  atMs: number
}

/** What owners are told of their deployments. */
export interface NoticeStore {
  watched(): Promise<Watched[]>
  /** Among the runs since a time, and each deployment’s last one. */
  passedOver(sinceMs: number): Promise<PassedOver[]>
  /** What the operator has paused, or closed since a time. */
  stopped(closedSinceMs: number): Promise<Stopped[]>
  /** What members were answered in the newest run that ended, and in the newest that did so `apartMs` before it. */
  answersOf(deployment: Hex, apartMs: number): Promise<{ endedMs: number; answers: Exchange[][] }[]>
  notices(deployment?: Hex): Promise<NoticeRecord[]>
  saveNotice(notice: NoticeRecord): Promise<void>
  dropNotice(notice: Pick<NoticeRecord, 'deploymentId' | 'subject'>): Promise<void>
}
