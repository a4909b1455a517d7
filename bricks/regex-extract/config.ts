import * as z from 'zod'

export const regexExtractConfig = z.object({
  pattern: z.string().max(1000).default('').meta({
    title: 'Pattern',
    widget: 'code',
    placeholder: 'Price: (-?[0-9][0-9.,]*)',
    description:
      'Leave it empty to find the number in the text. Patterns use RE2 regular expression syntax. Start with (?i) to ignore case.',
  }),
  group: z
    .string()
    .regex(/^(?:\d{1,3}|[A-Za-z_]\w{0,31})$/, 'Enter a group number such as 1, or a group name.')
    .default('0')
    .meta({ title: 'Group', widget: 'text', description: 'The number or name of the capture group to output. 0 is the whole match.' }),
  take: z.enum(['first', 'all']).optional().meta({
    title: 'If several match',
    widget: 'select',
    description: 'By default, a pattern outputs its first match. Without a pattern, several numbers are an error.',
  }),
  noMatch: z
    .enum(['fault', 'missing'])
    .default('fault')
    .meta({
      title: 'If nothing matches',
      widget: 'select',
      names: { fault: 'fail', missing: 'no value' },
      description: '“no value” outputs null, or an empty list if all matches are taken.',
      advanced: true,
    }),
  partial: z
    .enum(['refuse', 'allow'])
    .default('refuse')
    .meta({
      title: 'Partial numbers',
      widget: 'select',
      names: { refuse: 'reject' },
      description: 'Whether the pattern may take 3 out of 3,961.50, or skip a negative number.',
      advanced: true,
    }),
})

export type RegexExtractConfig = z.output<typeof regexExtractConfig>
