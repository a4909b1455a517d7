import fc from 'fast-check'
import { FETCH_JSON, FETCH_TEXT, list, type ReaderCase, SOURCE_URL, type Step } from './workflows.fixture'

type Row = [name: string, kind: string, amount: string, note: string]

const NAMES = ['Treasury', 'Grants', 'Team', 'Cash', 'Repo', 'Bank of Oslo', 'Delta Fund', 'Zürich', 'Total SE', 'Global Custody']
const pick = fc.constantFrom
const cents = fc.oneof(
  fc.integer({ min: 1, max: 9 }).map((n) => n * 100_000),
  fc.integer({ min: 101, max: 99_999_999 }),
)
const amountOf = (value: number) => String(value / 100)
const sumOf = (rows: readonly Row[]) => amountOf(rows.reduce((sum, row) => sum + Math.round(Number(row[2]) * 100), 0))

/** What each kind of table adds to its plain rows. */
const TABLES: Record<string, (rows: Row[], label: string) => Row[]> = {
  plain: (rows) => rows,
  'labelled total': (rows, label) => [...rows, [label, 'A', sumOf(rows), '']],
  'labelled total on top': (rows, label) => [[label, 'A', sumOf(rows), ''], ...rows],
  'labelled total and footer': (rows, label) => [...rows, [label, 'A', sumOf(rows), ''], ['Tokens issued', 'A', '77', '']],
  'labelled subtotals': (rows) => [rows.slice(0, 2), rows.slice(2)].flatMap((part): Row[] => [...part, ['Subtotal', 'A', sumOf(part), '']]),
  'labelled total and a half': (rows, label) => {
    const items: Row[] = [...rows, ['Cold wallet', 'A', sumOf(rows), '']]
    return [...items, [label, 'A', sumOf(items), '']]
  },
  'half on top': (rows) => [['Founders', 'A', sumOf(rows), ''], ...rows],
  'half at the end': (rows) => [...rows, ['Cold wallet', 'A', sumOf(rows), '']],
  'blank sum': (rows) => [...rows, ['', '', sumOf(rows), '']],
  'named sum': (rows) => [...rows, ['Net asset value', 'A', sumOf(rows), '']],
  '-999': (rows) => [...rows, ['Export', 'A', '-999', '']],
  '9999': (rows) => [['Import', 'A', '9999', ''], ...rows],
}

const tables = fc
  .record({
    kind: pick(...Object.keys(TABLES)),
    names: fc.shuffledSubarray(NAMES, { minLength: 3, maxLength: 7 }),
    amounts: fc.array(cents, { minLength: 7, maxLength: 7 }),
    label: pick('Total', 'Total reserves', 'Summe', 'Totaal', 'Total général', 'Итого'),
  })
  .map(({ kind, names, amounts, label }) => {
    const rows = names.map((name, at): Row => [name, 'A', amountOf(amounts[at] ?? 1), at === 1 ? 'held' : ''])
    return { kind, rows: TABLES[kind]?.(rows, label) ?? rows }
  })

const uses = pick('sum', 'mean', 'list last', 'list max', 'first', 'last')
/** Returns the reader with the setting `take`, and the List brick after it. */
const readWith = ([brick, version, config]: Step, use: string): Step[] =>
  use === 'first' || use === 'last'
    ? [[brick, version, { ...config, take: use }]]
    : [[brick, version, { ...config, take: 'all' }], list(use.replace('list ', ''))]

const CSV_FORMS: Record<string, (lines: string[][]) => string> = {
  commas: (lines) => lines.map((cells) => `${cells.join(',')}\n`).join(''),
  'short rows': (lines) => lines.map((cells) => `${cells.join(',').replace(/,$/, '')}\n`).join(''),
  German: (lines) => lines.map((cells) => `${cells.join(';').replace('.', ',')}\r\n`).join(''),
  months: (lines) =>
    lines.map(([name, kind, , note], at) => `${name};${kind};${at ? `${at}.480` : 'Amount'};${at ? '10.2026' : note}\n`).join(''),
  'split number': (lines) => `${CSV_FORMS.commas?.(lines)}Late,A,12,500.00,\n`.replace('12,500.00,', '12,500.00'),
  'declared fill': (lines) => `Missing values: -999\n${CSV_FORMS.commas?.(lines)}`,
  'commented header': (lines) => `# ${CSV_FORMS.commas?.(lines)}`,
  aligned: (lines) => lines.map((cells) => `${cells.map((cell) => cell.padEnd(20)).join('')}\n`).join(''),
}

const csvCases = fc
  .tuple(
    tables,
    uses,
    pick('commas', 'commas', 'commas', ...Object.keys(CSV_FORMS)),
    pick('column', 'filter', 'rows', 'row by position', 'row by name'),
  )
  .map(([{ kind, rows }, use, form, selection]): ReaderCase => {
    const readers: Record<string, Step[]> = {
      column: readWith(['csv', 1, { column: 'Amount' }], use),
      filter: readWith(['csv', 1, { column: 'Amount', where: { Kind: 'A' } }], use),
      rows: [['csv', 1], ...readWith(['json-select', 3, { path: '$[*].Amount' }], use)],
      'row by position': [
        ['csv', 1],
        ['json-select', 3, { path: '$[-1].Amount' }],
      ],
      'row by name': [
        ['csv', 1],
        ['json-select', 3, { path: `$[?@.Name=='${rows.at(-1)?.[0]}'].Amount` }],
      ],
    }
    const body = CSV_FORMS[form]?.([['Name', 'Kind', 'Amount', 'Note'], ...rows]) ?? ''
    const used = selection.startsWith('row by') ? selection : use
    return { kind: `CSV, ${form}, ${kind}, ${used}`, steps: [FETCH_TEXT, ...(readers[selection] ?? [])], replies: [{ body }] }
  })

const XML_HEADS: Record<string, string> = {
  whole: '',
  'count of trades': '<Count>1532</Count>',
  'total count of trades': '<TotalCount>1532</TotalCount>',
  'dotted date': '<Date>20.11.2026</Date>',
  'says it is truncated': '<IsTruncated>true</IsTruncated>',
  'says it is page 1 of 3': '<Page>1</Page><TotalPages>3</TotalPages>',
}

const xmlCases = fc.tuple(tables, uses, pick('whole', ...Object.keys(XML_HEADS))).map(([{ kind, rows }, use, head]): ReaderCase => {
  const items = rows.map(([name, , amount]) => `<Item><Name>${name}</Name><Amount>${amount}</Amount></Item>`)
  const body = `<Report>${XML_HEADS[head]}${items.join('')}</Report>`
  return {
    kind: `XML, ${head}, ${kind}, ${use}`,
    steps: [FETCH_TEXT, ...readWith(['xml', 1, { path: 'Item/Amount' }], use)],
    replies: [{ body }],
  }
})

const jsonCases = fc
  .tuple(tables, fc.oneof(uses, pick('row by position')), pick(1, 2, 3))
  .map(([{ kind, rows }, use, version]): ReaderCase => {
    const reader: Step[] =
      use === 'row by position'
        ? [['json-select', version, { path: '$.items[-1].amount' }]]
        : readWith(['json-select', version, { path: '$.items[*].amount' }], use)
    const json = { items: rows.map(([name, , amount]) => ({ name, amount })) }
    return { kind: `JSON, ${kind}, ${use}`, steps: [FETCH_JSON, ...reader], replies: [{ json }] }
  })

/** The fields beside a page’s items, for a list of this length. */
const PAGE_FIELDS: Record<string, (count: number) => object> = {
  'no total': () => ({}),
  'right total': (count) => ({ totalCount: count }),
  'estimated total': (count) => ({ totalCount: count + 3 }),
  'count of something else': () => ({ total_rows: 1532 }),
  'says that page 0 was skipped': (count) => ({ totalCount: count + 2, first: false }),
  'says it is incomplete': () => ({ incomplete_results: true }),
}

const pagedCases = fc
  .tuple(
    fc.array(cents, { minLength: 3, maxLength: 7 }),
    pick(...Object.keys(PAGE_FIELDS)),
    pick(false, false, true),
    pick(1, 2, 3, 'graphql'),
  )
  .map(([amounts, fields, repeats, version]): ReaderCase => {
    const items = amounts.map((amount, at) => ({ id: `acc-${at}`, amount: amountOf(amount) }))
    const pages = [items.slice(0, 2), items.slice(repeats ? 1 : 2)]
    const beside = PAGE_FIELDS[fields]?.(items.length)
    const kind = `${version === 'graphql' ? 'GraphQL' : 'Pages'}, ${fields}${repeats ? ', item on two pages' : ''}, sum`
    const sumAt = (path: string) => readWith(['json-select', 3, { path }], 'sum')
    if (typeof version === 'number') {
      const fetch: Step = ['http-fetch', version, { url: SOURCE_URL, pages: 'number', itemsPath: '$.items', retries: 0 }]
      return {
        kind,
        steps: [fetch, ...sumAt('$[*].amount')],
        replies: [...pages, []].map((page) => ({ json: { items: page, ...beside } })),
      }
    }
    const query = '{ accounts(first: 9) { totalCount nodes { id amount } pageInfo { hasNextPage endCursor } } }'
    const replies = pages.map((nodes, at) => ({
      json: { data: { accounts: { nodes, ...beside, pageInfo: { hasNextPage: at === 0, endCursor: `c${at}` } } } },
    }))
    return {
      kind,
      steps: [['graphql', 2, { url: SOURCE_URL, query, partialList: 'all', retries: 0 }], ...sumAt('$.accounts.nodes[*].amount')],
      replies,
    }
  })

/** Generates tables, lists and replies, with workflows that use only the brick versions and settings of release 48f47810. */
export const generateCases = (count: number, seed: number): ReaderCase[] =>
  fc.sample(
    fc.oneof({ arbitrary: csvCases, weight: 4 }, { arbitrary: xmlCases, weight: 2 }, { arbitrary: jsonCases, weight: 2 }, pagedCases),
    {
      numRuns: count,
      seed,
    },
  )
