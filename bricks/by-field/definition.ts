import { type ConfigIssue, defineBrick, type WireType } from '../kit'
import { agreeByField, outputsOf } from './agree'
import { type ByFieldConfig, byFieldConfig } from './config'
import { planFields } from './fields'

/** Defines one version of the brick. From version 2 on, the mode strategy does not normalize text. From 3 on, a time cannot be seconds. */
export const byFieldAt = (version: 1 | 2 | 3) =>
  defineBrick({
    id: 'by-field',
    version,
    kind: 'agree',
    title: 'By field',
    summary: 'Agrees on a whole record, with a separate consensus rule for each field.',
    keywords: ['consensus', 'aggregate', 'record', 'struct'],
    icon: 'table',
    needs: [],
    config: byFieldConfig,
    inputs: { value: { title: 'Record', accepts: ['record{}', 'json'] } },
    outputs: ({ config, inputs }) => outputsOf(planFields(config, inputs.value, version === 1)),
    check: ({ config, inputs }) => checkFields(config, inputs.value),
    summaryPhrase: ({ fields }) => (fields.length === 0 ? 'agree on every field' : `agree on ${fields.map(({ name }) => name).join(', ')}`),
    editor: {
      subtitle: () => 'Agree',
      rows: ({ fields }) =>
        fields.length === 0
          ? [{ label: 'Fields', value: 'all, by their type' }]
          : fields.map(({ name, take }) => ({ label: name, value: take })),
    },
    codes: {
      no_fields: {
        title: 'No fields to agree on',
        cause: 'The input is JSON, which has no fixed fields, and “Fields” is empty.',
        remedy: 'Add each field that you need under “Fields”, with its rule.',
      },
      bad_field: {
        title: 'A field does not match its rule',
        cause: 'The record has no such field, or the rule does not apply to its type, such as a median of text.',
        remedy: 'Choose another rule for the field, such as identical, or correct its name.',
      },
    },
    agree: agreeByField({ ignoreCase: version === 1, refusesSeconds: version >= 3 }),
    agreement: {
      remedy: 'In By field, remove the field that differs or change its “Rule”. For a median or a trimmed mean, raise its “Tolerance”.',
    },
  })

function checkFields(config: ByFieldConfig, input: WireType | undefined): ConfigIssue[] {
  if (!input) return []
  // `ignoreCase` does not affect the types.
  const plans = planFields(config, input, false)
  if (plans.length === 0)
    return [{ code: 'no_fields', message: 'No field is listed. Add each field that you need, with its rule.', path: 'fields' }]
  return plans.flatMap(({ refusal }, index) =>
    refusal === undefined ? [] : [{ code: 'bad_field', message: refusal, path: `fields.${index}` }],
  )
}
