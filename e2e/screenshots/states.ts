import type { State } from './state'
import { accountStates } from './states/account'
import { backtestStates } from './states/backtest'
import { chainStates } from './states/chain'
import { chainTriggerStates } from './states/chain-triggers'
import { deployStates } from './states/deploy'
import { deployHarmStates } from './states/deploy-harm'
import { deployedStates } from './states/deployed'
import { docsStates } from './states/docs'
import { draftStates } from './states/draft'
import { editorStates } from './states/editor'
import { healthStates } from './states/health'
import { listStates } from './states/lists'
import { networkStates } from './states/network'
import { operatorStates } from './states/operator'
import { operatorsStates } from './states/operators'
import { publishingStates } from './states/publishing'
import { rehearsalStates } from './states/rehearsal'
import { runByStates } from './states/run-by'
import { sourceStates } from './states/source'
import { statusPageStates } from './states/status-page'
import { storageStates } from './states/storage'
import { teamStates } from './states/team'

/** Every state that is pictured. A new one is an entry of its area’s list. */
export const states: readonly State[] = [
  ...listStates,
  ...draftStates,
  ...sourceStates,
  ...editorStates,
  ...deployStates,
  ...backtestStates,
  ...rehearsalStates,
  ...deployedStates,
  ...storageStates,
  ...healthStates,
  ...publishingStates,
  ...statusPageStates,
  ...chainTriggerStates,
  ...chainStates,
  ...operatorStates,
  ...operatorsStates,
  ...runByStates,
  ...networkStates,
  ...docsStates,
  ...accountStates,
  ...teamStates,
  ...deployHarmStates,
]
