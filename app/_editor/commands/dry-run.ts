import { expandGraph, outermostId, type Step } from '@/engine/core'
import { stepName } from '../show/step-names'
import { editorTexts } from '../texts'
import { type CommandContext, defineCommand } from './define-command'
import { dryRunDisabledReason } from './workflow'

const texts = editorTexts.dry.commands
const refusals = editorTexts.dry.refusals

export const dryRun = defineCommand({
  id: 'workflow.dry-run',
  title: texts.dryRun,
  group: 'Workflow',
  keys: 'Mod+Enter',
  inFields: true,
  menus: ['canvas'],
  when: (context) => dryRunDisabledReason(context) ?? true,
  run: ({ shell }) => shell.dryRun(),
})

export const runWithSampleData = defineCommand({
  id: 'dry-run.sample',
  title: texts.sample,
  group: 'Workflow',
  when: (context) => startDisabledReason(context) ?? (context.state.dry.recording === undefined || refusals.replaying),
  run: ({ shell }) => shell.dryRun({ kind: 'sample' }),
})

export const repeatDryRun = defineCommand({
  id: 'dry-run.repeat',
  title: texts.repeat,
  group: 'Workflow',
  when: (context) => startDisabledReason(context) ?? true,
  run: ({ shell }) => shell.dryRun({ kind: 'repeat' }),
})

export const stopDryRun = defineCommand({
  id: 'dry-run.stop',
  title: texts.stop,
  group: 'Workflow',
  keys: 'Mod+.',
  inFields: true,
  when: ({ state }) => state.dry.run.state === 'running' || refusals.notUnderWay,
  run: ({ shell }) => shell.stopDryRun(),
})

export const endDryRun = defineCommand({
  id: 'workflow.end-dry-run',
  title: texts.leave,
  group: 'Workflow',
  when: ({ state }) => state.dry.run.state !== 'none' || refusals.none,
  run: ({ state, shell }) => {
    shell.stopDryRun()
    state.set({
      dry: { ...state.dry, run: { state: 'none' }, seenBy: undefined },
      aside: 'brick',
      panel: undefined,
    })
  },
})

export const stepDryRun = defineCommand({
  id: 'dry-run.step',
  title: texts.step,
  group: 'Workflow',
  keys: '.',
  when: (context) => resumeDisabledReason(context) ?? true,
  run: ({ shell }) => shell.dryRun({ kind: 'step' }),
})

export const continueDryRun = defineCommand({
  id: 'dry-run.continue',
  title: texts.continue,
  group: 'Workflow',
  keys: 'F8',
  inFields: true,
  when: (context) => {
    const { run } = context.state.dry
    if (run.state !== 'done' || !run.pause) return refusals.notPaused
    return resumeDisabledReason(context) ?? true
  },
  run: ({ shell }) => shell.dryRun({ kind: 'continue' }),
})

export const runToHere = defineCommand({
  id: 'dry-run.to',
  title: texts.to,
  group: 'Workflow',
  keys: 'Shift+Mod+Enter',
  menus: ['brick'],
  when: (context) => startDisabledReason(context) ?? brickDisabledReason(context) ?? true,
  run: (context) => {
    const [node] = context.selection
    if (node !== undefined) context.shell.dryRun({ kind: 'to', node })
  },
})

export const rerunFromHere = defineCommand({
  id: 'dry-run.from',
  title: texts.from,
  group: 'Workflow',
  keys: 'Shift+R',
  menus: ['brick'],
  when: (context) =>
    brickDisabledReason(context) ?? (context.state.dry.run.state === 'none' ? refusals.noResult : (resumeDisabledReason(context) ?? true)),
  run: (context) => {
    const [node] = context.selection
    if (node !== undefined) context.shell.dryRun({ kind: 'from', node })
  },
})

export const pauseHere = defineCommand({
  id: 'dry-run.pause',
  title: texts.pause,
  group: 'Workflow',
  keys: 'B',
  menus: ['brick'],
  when: (context) => brickDisabledReason(context) ?? (selectedStep(context)?.part === 'trigger' ? refusals.trigger : true),
  run: (context) => {
    const step = selectedStep(context)
    if (!step) return
    const { state } = context
    const on = !state.dry.pauses.has(step.id)
    const pauses = new Set(state.dry.pauses)
    if (on) pauses.add(step.id)
    else pauses.delete(step.id)
    state.set({ dry: { ...state.dry, pauses } })
    state.announce(editorTexts.dry.pauseSaid(stepName(state.history.present, state.catalogue, step.id), on))
  },
})

export const nextWorker = defineCommand({
  id: 'dry-run.next-worker',
  title: texts.nextWorker,
  group: 'View',
  keys: 'W',
  when: (context) => workersDisabledReason(context) ?? true,
  run: (context) => cycleWorker(context, 1),
})

export const previousWorker = defineCommand({
  id: 'dry-run.previous-worker',
  title: texts.previousWorker,
  group: 'View',
  keys: 'Shift+W',
  when: (context) => workersDisabledReason(context) ?? true,
  run: (context) => cycleWorker(context, -1),
})

export const leaveRecording = defineCommand({
  id: 'dry-run.leave-recording',
  title: texts.leaveRecording,
  group: 'Workflow',
  when: ({ state }) => state.dry.recording !== undefined || refusals.noRecording,
  run: ({ state, shell }) => {
    shell.stopDryRun()
    state.set({ dry: { ...state.dry, recording: undefined, run: { state: 'none' }, seenBy: undefined } })
  },
})

/** Why no dry run can start; undefined when one can. */
function startDisabledReason({ graph, state }: CommandContext): string | undefined {
  return dryRunDisabledReason({ graph, state }) ?? (state.dry.run.state === 'running' ? refusals.underWay : undefined)
}

/** Why the current dry run cannot be resumed. Its results are stored per worker, so the committee must not have changed. */
function resumeDisabledReason(context: CommandContext): string | undefined {
  const { run, n, seed } = context.state.dry
  const refusal = startDisabledReason(context)
  if (refusal !== undefined || run.state !== 'done') return refusal
  return run.seed === seed && run.result.committee.n === n ? undefined : refusals.otherCommittee
}

function brickDisabledReason(context: CommandContext): string | undefined {
  if (context.selection.size !== 1) return refusals.oneBrick
  return selectedStep(context) ? undefined : refusals.notInPlan
}

function selectedStep({ selection, state }: CommandContext): Step | undefined {
  const [only] = selection
  return state.compiled.ready?.compiled?.plan.steps.find(({ id }) => outermostId(expandGraph(state.history.present), id) === only)
}

const workersDisabledReason = ({ state: { dry } }: CommandContext): string | undefined =>
  dry.run.state === 'done' && dry.run.result.observations.length > 0 ? undefined : refusals.noWorkers

function cycleWorker({ state }: CommandContext, step: 1 | -1): void {
  const { dry } = state
  if (dry.run.state !== 'done') return
  const { observations } = dry.run.result
  const workerCycle = [undefined, ...observations.map(({ worker }) => worker)]
  const worker = workerCycle[(workerCycle.indexOf(dry.seenBy) + step + workerCycle.length) % workerCycle.length]
  state.set({ dry: { ...dry, seenBy: worker } })
  state.announce(editorTexts.dry.seenSaid(observations.find((one) => one.worker === worker)?.city ?? editorTexts.dry.everyone))
}
