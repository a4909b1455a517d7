import { brickCodes } from './codes/brick'
import { chainCodes } from './codes/chain'
import { chainTriggerCodes } from './codes/chain-triggers'
import { effectCodes } from './codes/effects'
import { enclaveCodes } from './codes/enclaves'
import type { CodeEntry, CodeGroup } from './codes/entry'
import { findingCodes } from './codes/findings'
import { historyCodes } from './codes/history'
import { installationCodes } from './codes/installation'
import { libraryCodes } from './codes/library'
import { ownerCodes } from './codes/owner'
import { publishingCodes } from './codes/publishing'
import { queueCodes } from './codes/queue'
import { remoteCodes } from './codes/remote'
import { requestCodes } from './codes/requests'
import { runCodes } from './codes/run'
import { safeGrantCodes } from './codes/safe-grants'
import { scriptCodes } from './codes/script'
import { secretCodes } from './codes/secrets'
import { settingsCodes } from './codes/settings'
import { settlementCodes } from './codes/settlement'
import { consequenceCodes } from './codes/signing/consequences'
import { proposalCodes } from './codes/signing/proposals'
import { sourceCodes } from './codes/source'
import { statementCodes } from './codes/statements'
import { statusPageCodes } from './codes/status-page'
import { substrateEntryCodes } from './codes/substrate/entries'
import { substrateWriteCodes } from './codes/substrate/write'
import { teamCodes } from './codes/team'
import { trustCodes } from './codes/trust'
import { valueCodes } from './codes/value'
import { workerCodes } from './codes/worker'
import { workflowCodes } from './codes/workflow'

export type { CodeEntry, CodeGroup } from './codes/entry'

/** All documented error codes, by group. To add a code, add one entry to its group's file. */
export const codeGroups: readonly CodeGroup[] = [
  workflowCodes,
  libraryCodes,
  settingsCodes,
  trustCodes,
  sourceCodes,
  valueCodes,
  brickCodes,
  scriptCodes,
  runCodes,
  queueCodes,
  findingCodes,
  workerCodes,
  chainTriggerCodes,
  chainCodes,
  substrateEntryCodes,
  settlementCodes,
  safeGrantCodes,
  statementCodes,
  requestCodes,
  substrateWriteCodes,
  effectCodes,
  ownerCodes,
  consequenceCodes,
  secretCodes,
  enclaveCodes,
  publishingCodes,
  proposalCodes,
  statusPageCodes,
  historyCodes,
  teamCodes,
  remoteCodes,
  installationCodes,
]

const ALL: ReadonlyMap<string, CodeEntry> = new Map(codeGroups.flatMap(({ codes }) => Object.entries(codes)))

/** Returns the explanation of a diagnostic or fault code, or undefined if it has none. */
export function explainCode(code: string): CodeEntry | undefined {
  return ALL.get(code)
}
