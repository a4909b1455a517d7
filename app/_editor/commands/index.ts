import { editorTexts } from '../texts'
import * as arrange from './arrange'
import * as bricks from './bricks'
import * as custom from './custom'
import * as data from './data'
import type { Command, CommandContext } from './define-command'
import * as dry from './dry-run'
import * as edit from './edit'
import * as help from './help'
import * as parts from './parts'
import * as versions from './versions'
import * as view from './view'
import * as workflow from './workflow'

/** Every editor command, in the order of the help sheet. */
export const commands: readonly Command[] = [
  dry.dryRun,
  dry.runWithSampleData,
  dry.repeatDryRun,
  dry.stopDryRun,
  dry.endDryRun,
  dry.pauseHere,
  dry.stepDryRun,
  dry.continueDryRun,
  dry.runToHere,
  dry.rerunFromHere,
  data.togglePin,
  dry.leaveRecording,
  workflow.stressTest,
  workflow.backtest,
  workflow.deploy,
  workflow.save,
  versions.nameVersion,
  versions.versions,
  // F2 renames the selected brick, or else the workflow.
  bricks.renameBrick,
  workflow.rename,
  workflow.share,
  workflow.publish,
  workflow.exportFile,
  workflow.copyTypeScript,
  workflow.importGraph,
  edit.addBrick,
  edit.undo,
  edit.redo,
  edit.cut,
  edit.copy,
  edit.paste,
  edit.duplicate,
  edit.selectAll,
  edit.clearSelection,
  edit.remove,
  parts.newNote,
  parts.editPart,
  parts.group,
  parts.ungroupParts,
  parts.foldGroup,
  custom.saveAsBrick,
  custom.openCustomBrick,
  custom.unpack,
  ...parts.colours,
  ...parts.resizes,
  arrange.alignLeft,
  arrange.alignRight,
  arrange.alignTop,
  arrange.alignBottom,
  arrange.alignCentre,
  arrange.alignMiddle,
  arrange.distributeAcross,
  arrange.distributeDown,
  arrange.spaceEvenly,
  bricks.toggleDisabled,
  bricks.addNext,
  bricks.insertBrick,
  bricks.removeKeeping,
  edit.connectTo,
  edit.removeWire,
  ...edit.nudges,
  view.find,
  dry.nextWorker,
  dry.previousWorker,
  view.inspect,
  view.toCanvas,
  ...view.steps,
  view.nextProblem,
  view.fit,
  view.zoomToSelection,
  view.actualSize,
  view.zoomIn,
  view.zoomOut,
  view.tidy,
  view.problems,
  view.togglePalette,
  view.toggleMinimap,
  view.toggleTheme,
  help.everyCommand,
  help.help,
  help.guide,
  help.tour,
]

/** Why a command is unavailable now, or undefined if it is available. */
export function commandDisabledReason(command: Command, context: CommandContext): string | undefined {
  const answer = command.when?.(context) ?? true
  return answer === true ? undefined : answer === false ? editorTexts.refusals.notNow : answer
}

/** Runs a command if it is available, and commits its edit. Returns whether it ran. */
export function runCommand(command: Command, context: CommandContext): boolean {
  const refusal = commandDisabledReason(command, context)
  if (refusal !== undefined) return false
  const outcome = command.run(context)
  if (outcome instanceof Promise) {
    outcome.catch((error: unknown) =>
      context.shell.refuse(editorTexts.refusals.failed(command.title), error instanceof Error ? error.message : String(error)),
    )
    return true
  }
  if (outcome) context.state.commit(outcome)
  return true
}
