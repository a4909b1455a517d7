import { type Brick, omittedExamples, readSettings } from '@/bricks/kit'
import { type Catalogue, type Diagnostic, findBrick, type GraphNode, portsOf } from '@/engine/core'
import { problemTexts as texts } from '../texts/problems'

/** Rewords a finding with the titles that the form shows. The compiler names settings as a file or a program does. */
export function inFormWords<Finding extends Diagnostic>(finding: Finding, node: GraphNode | undefined, catalogue: Catalogue): Finding {
  const brick = node && findBrick(catalogue, node.brick, node.version)
  const message = node && brick ? describeAtBrick(finding, node, brick) : describeWorkflow(finding)
  const worded = { ...finding, message: message ?? finding.message }
  // Only a source’s example can be tried, on demo data. Any other would make a brick look finished, and do the wrong thing.
  const offersExample = node && finding.path !== undefined && finding.code === 'setting_missing' && hasExample(brick, node, finding.path)
  if (offersExample && brick?.kind !== 'observe') delete worded.fix
  return worded
}

const hasExample = (brick: Brick | undefined, { config }: GraphNode, path: string): boolean =>
  brick !== undefined && omittedExamples(brick, config).some(({ name }) => name === path)

function describeWorkflow({ code }: Diagnostic): string | undefined {
  if (code === 'no_trigger') return texts.addTrigger
  return code === 'no_settle' ? texts.addOutput : undefined
}

function describeAtBrick({ code, path, port, message, inside }: Diagnostic, node: GraphNode, brick: Brick): string | undefined {
  if (inside) return undefined
  if (code === 'unreachable') return texts.connectToTrigger
  if (code === 'unwired_input' && port !== undefined) return texts.connect(portsOf(brick, node.config)[port]?.title ?? port)
  if (path === undefined) return undefined
  const example = code === 'setting_missing' ? omittedExamples(brick, node.config).find(({ name }) => name === path) : undefined
  if (!example) return message.replace(`“${path}”: `, '')
  const config = readSettings(brick, node.config).data
  return (config && brick.editor?.describeMissing?.(config)) ?? texts.enter(example.title)
}
