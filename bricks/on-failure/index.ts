import * as z from 'zod'
import { defineBrick, formatType, type OutputTypes } from '../kit'

export default defineBrick({
  id: 'on-failure',
  version: 1,
  kind: 'flow',
  title: 'On failure',
  summary: 'Takes another branch when an earlier brick fails.',
  keywords: ['error', 'catch', 'try', 'exception'],
  icon: 'shield-check',
  needs: [],
  config: z.object({
    codes: z
      .array(z.string().regex(/^[a-z][a-z0-9_]{0,63}$/, 'Enter an error code, such as http_status.'))
      .max(16)
      .default([])
      .meta({
        title: 'Error codes',
        widget: 'list',
        description: 'Handles only these codes, such as http_status. Leave it empty to handle every failure.',
        advanced: true,
      }),
  }),
  inputs: { value: { title: 'Value', accepts: ['any'], absent: 'omit' } },
  outputs: ({ inputs }): OutputTypes => ({
    value: inputs.value ? formatType(inputs.value) : 'json',
    failure: 'record{code:text,message:text,retry:bool}',
    failed: 'signal',
  }),
  source: { redundancy: () => ({}) },
  flow: { catchesFaults: true },
  summaryPhrase: ({ codes }) =>
    codes.length === 0 ? 'if it failed, take another branch' : `if it failed with ${codes.join(' or ')}, take another branch`,
  editor: {
    autoWireHints: { first: 'failure', aside: ['failed'] },
    subtitle: ({ codes }) => (codes.length === 0 ? 'Any failure' : codes.join(', ')),
  },
  execute({ config, inputs, failures, explain }) {
    const { value } = inputs
    if (value !== undefined) return { value }
    const fault = failures.value
    if (!fault) {
      explain('the input was skipped, and nothing failed')
      return {}
    }
    const { code, message, retry } = fault
    if (config.codes.length > 0 && !config.codes.includes(code)) {
      explain(`failed with ${code}, which is not in “Error codes”: ${message}`)
      return {}
    }
    explain(`failed: ${message}`)
    return { failure: { code, message, retry }, failed: true }
  },
})
