import { expect, it } from 'vitest'
import * as z from 'zod'
import { describeSchemaIssue } from './describe-schema-issue'

const schema = z.object({
  at: z.int().min(1).max(1000).optional(),
  as: z.enum(['text', 'json', 'bool']).optional(),
  names: z.array(z.string()).max(1).optional(),
  note: z.string().min(2).optional(),
  unit: z.string().regex(/^$/, 'Use a short name such as USD.').optional(),
})

it.each([
  [{ at: 'soon' }, 'Enter a number.'],
  [{ at: 1.5 }, 'Enter a whole number.'],
  [{ at: 0 }, 'Enter at least 1.'],
  [{ at: 5000 }, 'Enter at most 1,000.'],
  [{ as: 'xml' }, 'Choose text, json or bool.'],
  [{ names: ['a', 'b'] }, 'Enter at most 1 entry.'],
  [{ note: 'a' }, 'Enter at least 2 characters.'],
  [{ unit: 'x' }, 'Use a short name such as USD.'],
])('%j: %s', (settings, said) => {
  expect(schema.safeParse(settings).error?.issues.map((issue) => describeSchemaIssue(issue, true))).toEqual([said])
})
it('says of a setting that is not there that it is missing', () => {
  const issue = z.object({ url: z.string() }).safeParse({}).error?.issues[0]
  expect(issue && describeSchemaIssue(issue, false)).toBe('This setting is required. Enter text.')
})
