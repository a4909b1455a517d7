import path from 'node:path'
import type { OwnerKey } from '@/engine/core'
import type { Expected } from './installation.fixture'
import { readReleased } from './releases.fixture'

/** The `expected.json` of release ea396256. */
interface ExpectedOfRelease extends Expected {
  instance: string
  skipped: { id: string; deployment: string }[]
  feeds: { deployment: string; address: string; now: { state: string; roundId?: string; amount?: string } }[]
  revisions: { workflow: string; labels: Record<string, string | null> }
  deletedWorkflow: { id: string }
  hiddenFromViewer: string
  share: { cid: string; name: string }
  pinnedRun: string
  budgets: object[]
  retention: object
  network: { blockAtLeast: number; workers: number; paidAtLeast: number; faults: object }
  auditEntriesAtLeast: number
  members: { id: string; name: string; role: string; apiToken: string }[]
  throwaway: {
    accessToken: string
    backupPassphrase: string
    readOnlyToken: string
    revokedToken: string
    readOnlyLink: { subject: string; secret: string }
    secret: { name: string; value: string }
    owner: { key: OwnerKey; seed: string }
    sender: { seed: string }
  }
}

export const folder = path.join(import.meta.dirname, 'ea396256')
export const expected = readReleased<ExpectedOfRelease>(folder, 'expected.json')

/** The end of the 30 days during which the deleted workflow can be restored. It is the only stored date that expires. */
export const DELETED_WORKFLOW_KEPT_UNTIL_MS = 1_800_815_363_964

/** The deployment with the given `is` in `expected.json`. */
export function deploymentThatIs(purpose: string): Expected['deployments'][number] {
  const deployment = expected.deployments.find(({ is }) => is === purpose)
  if (!deployment) throw new Error(`expected.json has no deployment that is "${purpose}".`)
  return deployment
}
