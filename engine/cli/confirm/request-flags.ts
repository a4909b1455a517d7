import * as z from 'zod'
import { describeNearest, schemaAt } from '../../../bricks/kit'
import { parseRedirectHosts } from '../../../bricks/kit/access/redirect-hosts'
import { listedSourceSchema } from '../../../bricks/kit/sources/schema'
import { describeSchemaIssue } from '../../workflow/graph/describe-schema-issue'
import type { GraphNode } from '../../workflow/graph/graph'
import { withValueAt } from '../../workflow/graph/settings-path'
import { UsageError } from '../command'
import type { Flag } from './choice-flags'

/** The options that change a source’s request. */
export const REQUEST_FLAGS = ['header', 'request', 'redirect-host']

const schema = listedSourceSchema.shape.request

/** Returns a request with what the flags add. No error quotes a value, because it may hold a key. @throws {UsageError} */
export function withRequestFlags(request: GraphNode['config'], flags: readonly Flag[]): GraphNode['config'] {
  const edited = { ...request }
  for (const { name, value = '' } of flags)
    if (name === 'redirect-host') edited.redirectHosts = parseRedirectHosts(`${edited.redirectHosts ?? ''} ${value}`).join(', ')
    else {
      const { setting, keys, parsed } = name === 'header' ? readHeader(value) : readSetting(value)
      edited[setting] = withValueAt(edited[setting], keys, parsed) ?? null
    }
  return edited
}

function readHeader(written: string) {
  const [, name, value] = /^([\w-]+): *(.*)$/.exec(written) ?? []
  if (name === undefined || value === undefined) throw new UsageError('Write the option as --header "NAME: VALUE".')
  return { setting: 'headers', keys: [name.toLowerCase()], parsed: value }
}

function readSetting(written: string) {
  const [, setting, key, text = ''] = /^(\w+)(?:\.([^=]+))?=(.*)$/s.exec(written) ?? []
  if (setting === undefined) throw new UsageError('Write the option as --request SETTING=VALUE.')
  const keys = key === undefined ? [] : [key]
  const field = schemaAt(schema, [setting, ...keys])
  const name = [setting, ...keys].join('.')
  if (!field) throw new UsageError(`A request has no setting “${name}”.${describeNearest(setting, Object.keys(schema.shape))}`)
  const value = /^\d+$/.test(text) && !z.safeParse(field, text).success ? Number(text) : text
  const [issue] = z.safeParse(field, value).error?.issues ?? []
  if (!issue) return { setting, keys, parsed: value }
  const isMap = issue.code === 'invalid_type' && issue.expected === 'record'
  throw new UsageError(`--request ${name}: ${isMap ? `Write each entry as ${name}.NAME=VALUE.` : describeSchemaIssue(issue, true)}`)
}
