import * as z from 'zod'
import { formatSetting } from '@/app/_format/format-setting'
import { conflictTexts } from '../texts/conflict'
import type { NameOf } from '../versions/diff/diff-words'
import type { MergeConflict, Side } from '../versions/merge/merge-conflict'

const texts = conflictTexts
const endSchema = z.array(z.object({ node: z.string(), port: z.string() }))
const textSchema = z.object({ text: z.string() })
const namedSchema = z.object({ name: z.string() })

/** Names the subject of a merge conflict. */
export function conflictTitle({ kind, id = '', path = [] }: MergeConflict, nameOf: NameOf): string {
  return texts.what[kind](nameOf(id), path.join(' › '))
}

/** Formats one side’s value in a merge conflict, in a few words or in full. */
export function conflictValue({ kind, ...clash }: MergeConflict, side: Side, nameOf: NameOf): string {
  const value = clash[side]
  if (kind === 'removed') return value === undefined ? texts.removed : texts.kept
  if (kind === 'wire') {
    const ends = endSchema.safeParse(value)
    const endpointsText = ends.success ? ends.data.map(({ node, port }) => `${nameOf(node)} ${port}`).join(', ') : ''
    return endpointsText || texts.nothing
  }
  if (kind === 'binding') {
    const parameters = z.array(namedSchema).safeParse(value).data ?? []
    return parameters.map(({ name }) => name).join(', ') || texts.nothing
  }
  if (value === undefined) return kind === 'setting' || kind === 'parameter' ? texts.notSet : texts.removed
  if (kind === 'note') return textSchema.safeParse(value).data?.text || texts.nothing
  if (kind === 'group' || kind === 'whole') return namedSchema.safeParse(value).data?.name || texts.nothing
  if (typeof value === 'string') return value === '' ? texts.nothing : value
  return formatSetting(value, { path: clash.path, multiline: true })
}
