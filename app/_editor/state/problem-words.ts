import type * as z from 'zod'
import { type Brick, readSettings } from '@/bricks/kit'
import { type Catalogue, type Diagnostic, findBrick, type GraphNode, portsOf } from '@/engine/core'
import { problemTexts as texts } from '../texts/problems'

/** Rewords a finding with the titles that the form shows. The compiler names settings as a file or a program does. */
export function inFormWords<Finding extends Diagnostic>(finding: Finding, node: GraphNode | undefined, catalogue: Catalogue): Finding {
  const brick = node && findBrick(catalogue, node.brick, node.version)
  const message = node && brick ? describeAtBrick(finding, node, brick) : describeWorkflow(finding)
  return message === undefined ? finding : { ...finding, message }
}

function describeWorkflow({ code }: Diagnostic): string | undefined {
  if (code === 'no_trigger') return texts.addTrigger
  return code === 'no_settle' ? texts.addOutput : undefined
}

function describeAtBrick({ code, path, port, message, inside }: Diagnostic, node: GraphNode, brick: Brick): string | undefined {
  if (inside) return undefined
  if (code === 'unreachable') return texts.connectToTrigger
  if (code === 'unwired_input' && port !== undefined) return texts.connect(portsOf(brick, node.config)[port]?.title ?? port)
  if (path === undefined) return undefined
  if (code !== 'setting_missing' && code !== 'example_default') return message.replace(`“${path}”: `, '')
  const title = settingTitle(brick, path)
  const config = readSettings(brick, node.config).data
  return (config && brick.editor?.describeMissing?.(config)) ?? (title && texts.enter(title))
}

/** Returns the label of a setting’s field. */
export function settingTitle(brick: Brick, name: string): string | undefined {
  const fields: Readonly<Record<string, z.ZodType | undefined>> = brick.config.shape
  return Object.hasOwn(fields, name) ? fields[name]?.meta()?.title : undefined
}
