import { deployDisabledReason } from '../commands/workflow'
import { findDraftRun } from '../draft/last-draft-run'
import { lastDryRunOf } from '../overlays/last-dry-run'
import type { EditorState } from '../state/store'

/** Whether the current graph has passed a dry run, so that deploying is the next step. */
export const isReady = (state: EditorState): boolean =>
  (state.dry.run.state === 'none' ? findDraftRun(state.history.present) : lastDryRunOf(state.dry.run, state.history.present))?.state ===
    'passed' && deployDisabledReason({ graph: state.history.present, state }) === undefined
