import type { Hex } from 'viem'
import * as z from 'zod'
import { cleanText } from '../../adapters/nodes/protocol'
import { callsIn } from '../../protocol/deploy/operator-needs'
import { termsHash } from '../../protocol/deploy/terms'
import type { Admission } from '../../runtime/member/deps'
import { openJsonFile, readJson } from '../supervisor/json-file'

const MAX_DEPLOYMENTS = 200
const MAX_TASKS = 10
const MAX_NAMES = 100
const MAX_NAME_LENGTH = 260
const SAVE_DELAY_MS = 200
const NO_TASKS = { answered: 0, refused: 0 }

const faultSchema = z.object({ code: z.string(), message: z.string(), remedy: z.string() })
const taskSchema = z.object({
  atMs: z.number(),
  method: z.string(),
  deployment: z.string(),
  run: z.string().optional(),
  tookMs: z.number(),
})

const activitySchema = z.object({
  connection: z
    .object({
      isConnected: z.boolean(),
      /** The id of the installation that last responded, and whether the node is only its guest. */
      instance: z.string().optional(),
      isGuest: z.boolean().optional(),
      /** When the installation last responded. */
      contactMs: z.number().optional(),
      clockOffsetMs: z.number().optional(),
      fault: faultSchema.optional(),
    })
    .default({ isConnected: false }),
  journalSinceMs: z.number().default(0),
  /** When the node last noticed that its journal had been rolled back. */
  rolledBackMs: z.number().optional(),
  /** The numbers of tasks since the node started. */
  tasks: z.object({ answered: z.number(), refused: z.number() }).default(NO_TASKS),
  /** The deployments that the node has answered, or refused as moved, since it started or another installation responded. Newest first. */
  requested: z.array(z.object({ id: z.string(), hasMoved: z.boolean() })).default([]),
  /** The outcome of each chain’s survey. */
  chains: z
    .record(z.string(), z.object({ finality: z.string().optional(), blockTimeMs: z.number().optional(), fault: faultSchema.optional() }))
    .default({}),
  /** The versions whose owner’s signature the node has verified, most recently seen first. */
  deployments: z
    .array(
      z.object({
        id: z.string(),
        name: z.string().optional(),
        owner: z.templateLiteral(['0x', z.string()]),
        termsHash: z.string(),
        bundleId: z.string(),
        hosts: z.array(z.string()),
        secrets: z.array(z.string()),
        calls: z.array(z.string()).optional(),
        seenMs: z.number(),
        /** The code with which the policy refused this version at its last task. */
        refusal: z.string().optional(),
      }),
    )
    .default([]),
  answers: z.array(taskSchema).default([]),
  refusals: z.array(taskSchema.extend({ fault: faultSchema })).default([]),
})

/** What a node has been doing. It is only shown to the operator, and no decision depends on it. */
export type Activity = z.output<typeof activitySchema>

/** Reads the activity that a node last saved. A missing or damaged file gives none. */
export const readActivity = (file: string): Activity => activitySchema.safeParse(readJson(file)).data ?? activitySchema.parse({})

const shorten = (names: readonly string[]): string[] => names.slice(0, MAX_NAMES).map((name) => cleanText(name, MAX_NAME_LENGTH))

/** Records a running node’s activity in `file`, where `phat node status` reads it. */
export function openActivity(file: string) {
  const saved = openJsonFile(file)
  let activity: Activity = { ...readActivity(file), connection: { isConnected: false }, chains: {}, tasks: NO_TASKS, requested: [] }
  let timer: NodeJS.Timeout | undefined

  function flush() {
    clearTimeout(timer)
    timer = undefined
    saved.write(activity)
  }

  function update(change: (before: Activity) => Partial<Activity>) {
    activity = { ...activity, ...change(activity) }
    timer ??= setTimeout(flush, SAVE_DELAY_MS)
  }

  flush()
  return {
    update,
    flush,
    recordVersion({ deployment: { id, owner }, terms, bundle }: Admission, seenMs: number, refusal?: string) {
      const hash = termsHash(terms)
      update(({ deployments }) => {
        const known = deployments.find((one) => one.id === id && one.termsHash === hash)
        const { hosts = [], secrets = [] } = bundle?.content.permissions ?? known ?? {}
        const needs = { hosts: shorten(hosts), secrets: shorten(secrets), calls: shorten(callsIn(terms)) }
        const version = { id, name: known?.name, owner, termsHash: hash, bundleId: terms.bundleId, ...needs, seenMs, refusal }
        return { deployments: [version, ...deployments.filter((one) => one.id !== id)].slice(0, MAX_DEPLOYMENTS) }
      })
    },
    nameDeployment: (id: Hex, name: string) =>
      update(({ deployments }) => ({ deployments: deployments.map((one) => (one.id === id ? { ...one, name } : one)) })),
    recordRequested: (id: Hex, hasMoved: boolean) =>
      update(({ requested }) => ({ requested: [{ id, hasMoved }, ...requested.filter((one) => one.id !== id)].slice(0, MAX_DEPLOYMENTS) })),
    answered: (task: Activity['answers'][number]) =>
      update(({ answers, tasks }) => ({
        answers: [task, ...answers].slice(0, MAX_TASKS),
        tasks: { ...tasks, answered: tasks.answered + 1 },
      })),
    refused: (task: Activity['refusals'][number]) =>
      update(({ refusals, tasks }) => ({
        refusals: [task, ...refusals].slice(0, MAX_TASKS),
        tasks: { ...tasks, refused: tasks.refused + 1 },
      })),
  }
}

/** The recorder of a running node’s activity. */
export type ActivityLog = ReturnType<typeof openActivity>
