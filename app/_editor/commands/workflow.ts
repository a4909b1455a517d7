import { explainNoBacktest } from '@/engine/core'
import { graphFile } from '../../_client/graph-file'
import { loadCode } from '../../_ui/load-code'
import { askBeforeDeploy } from '../frequency/ask-before-deploy'
import { editorTexts } from '../texts'
import { type CommandContext, defineCommand } from './define-command'

const texts = editorTexts.workflow

const hasBricks = ({ graph }: CommandContext): boolean | string => graph.nodes.length > 0 || editorTexts.refusals.addFirst

/** Why the workflow does not compile, or undefined if it does. */
function incompleteReason({ graph, state }: Pick<CommandContext, 'graph' | 'state'>): string | undefined {
  if (graph.nodes.length === 0) return editorTexts.refusals.addBoth
  const first = state.compiled.problems.find(({ severity }) => severity === 'error')
  return first && editorTexts.refusals.finishFirst(first.message)
}

/** Why no brick of the workflow can be dry-run, or undefined if some can. */
export function dryRunDisabledReason({ graph, state }: Pick<CommandContext, 'graph' | 'state'>): string | undefined {
  if (graph.nodes.length === 0) return editorTexts.refusals.addBoth
  const { ready, problems } = state.compiled
  if (ready) return undefined
  return editorTexts.dry.refusals.nothingReady(problems.find(({ severity }) => severity === 'error')?.message ?? '')
}

/** Why the workflow cannot be deployed, or undefined if it can. */
export function deployDisabledReason(context: Pick<CommandContext, 'graph' | 'state'>): string | undefined {
  const missing = incompleteReason(context)
  if (missing) return missing
  return context.state.compiled.result.diagnostics.some(({ code }) => code === 'no_settle') ? editorTexts.refusals.addWrite : undefined
}

/** Why the workflow cannot be backtested, or undefined if it can. */
export function backtestDisabledReason(context: Pick<CommandContext, 'graph' | 'state'>): string | undefined {
  const { compiled } = context.state.compiled.result
  return deployDisabledReason(context) ?? (compiled && explainNoBacktest(compiled, context.state.catalogue))
}

export const stressTest = defineCommand({
  id: 'workflow.stress-test',
  title: texts.stressTest,
  group: 'Workflow',
  when: (context) => deployDisabledReason(context) ?? true,
  run: ({ state }) => state.set({ overlay: { kind: 'stress' } }),
})

export const backtest = defineCommand({
  id: 'workflow.backtest',
  title: texts.backtest,
  group: 'Workflow',
  when: (context) => backtestDisabledReason(context) ?? true,
  run: ({ state }) => state.set({ overlay: { kind: 'backtest' } }),
})

export const deploy = defineCommand({
  id: 'workflow.deploy',
  title: texts.deploy,
  group: 'Workflow',
  menus: ['workflow'],
  when: (context) => deployDisabledReason(context) ?? true,
  run: ({ state, shell }) => {
    if (askBeforeDeploy(state)) return
    // A template that was opened but not edited must be saved as a workflow before it is deployed.
    shell.saveNow()
    state.set({ overlay: { kind: 'deploy' } })
  },
})

export const save = defineCommand({
  id: 'workflow.save',
  title: texts.save,
  group: 'Workflow',
  keys: 'Mod+S',
  inFields: true,
  run: ({ shell }) => shell.saveNow(),
})

export const rename = defineCommand({
  id: 'workflow.rename',
  title: texts.rename,
  group: 'Workflow',
  keys: 'F2',
  menus: ['workflow'],
  run: ({ state }) => state.set({ overlay: { kind: 'rename' } }),
})

export const share = defineCommand({
  id: 'workflow.share',
  title: texts.share,
  group: 'Workflow',
  menus: ['workflow'],
  when: hasBricks,
  run: ({ state }) => state.set({ overlay: { kind: 'share' } }),
})

export const exportFile = defineCommand({
  id: 'workflow.export',
  title: editorTexts.share.file,
  group: 'Workflow',
  menus: ['workflow'],
  when: hasBricks,
  run: ({ graph, shell }) => {
    const { name, text } = graphFile(graph)
    shell.download(name, text)
  },
})

export const publish = defineCommand({
  id: 'workflow.publish',
  title: texts.publish,
  group: 'Workflow',
  menus: ['workflow'],
  when: (context) => incompleteReason(context) ?? true,
  run: ({ state }) => state.set({ overlay: { kind: 'publish' } }),
})

export const copyTypeScript = defineCommand({
  id: 'workflow.copy-typescript',
  title: texts.copyTypeScript,
  group: 'Workflow',
  menus: ['workflow'],
  when: hasBricks,
  run: async ({ graph, shell }) => {
    const { toTypeScript } = await loadCode(() => import('@/engine/sdk/to-typescript'))
    await shell.writeClipboard(toTypeScript(graph))
    shell.say(texts.copiedTypeScript)
  },
})

export const importGraph = defineCommand({
  id: 'workflow.import',
  title: texts.import,
  group: 'Workflow',
  menus: ['workflow', 'canvas'],
  run: ({ state }) => state.set({ overlay: { kind: 'import' } }),
})
