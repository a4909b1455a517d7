import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { anchorOf } from '@/app/_ui/display/heading-anchor'
import { SUBSTRATE_FILES } from '@/engine/host/supervisor/substrate/files'
import { manualPages, pageFileOf } from './pages'
import { taskGroups } from './task-pages'

const root = path.resolve(import.meta.dirname, '../../../..')
const read = (file: string) => readFileSync(path.join(root, file), 'utf8')
const pageOf = (id: string) => read(`docs/${pageFileOf(id)}`)

/** What is written as code in a text. */
const codeIn = (text: string) => [...text.matchAll(/`([^`\n]+)`/g)].flatMap(([, code]) => code ?? [])
const sorted = (names: Iterable<string>) => [...new Set(names)].sort()

/** A file’s anchors. The app also gives each error code one. */
function anchorsOf(file: string): string[] {
  const pattern = file === 'docs/reference/errors.md' ? /^#+ (.+)$|^\| `(\w+)`/gm : /^#+ (.+)$/gm
  return [...read(file).matchAll(pattern)].map(([, title = '', code]) => code ?? anchorOf(title))
}

/** The part of a page below a heading, with the parts below that. */
function section(markdown: string, title: string): string {
  const [, marks = '', text = ''] = new RegExp(`^(#+) ${title}\n([^]*)`, 'm').exec(markdown) ?? []
  const end = text.search(new RegExp(`^#{1,${marks.length}} `, 'm'))
  return end < 0 ? text : text.slice(0, end)
}

/** Sources that run where the product does. */
const sources = ['engine', 'app', 'bricks']
  .flatMap((folder) => readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`))
  .filter((file) => /\.(ts|tsx|mjs)$/.test(file) && !/\.(test|fixture)\.|\/bench\/|\/test-/.test(file))
  .concat('proxy.ts', 'phat.mjs')
  .map((file) => ({ file, text: read(file) }))

/** What a pattern’s first group finds in sources. */
const found = (pattern: RegExp, within = /./) =>
  sources.filter(({ file }) => within.test(file)).flatMap(({ text }) => [...text.matchAll(pattern)].flatMap(([, name]) => name ?? []))

test('every page is in the app and in the manual’s index, under its own title and with the same description', () => {
  const files = readdirSync(path.join(root, 'docs'), { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.md'))
  expect(files.sort()).toEqual([...manualPages.map(({ id }) => pageFileOf(id)), 'reference/errors.md', 'README.md'].sort())
  for (const { id, title, text } of manualPages) {
    expect(pageOf(id).startsWith(`# ${title}\n`), id).toBe(true)
    expect(read('docs/README.md')).toContain(`- [${title}](${pageFileOf(id)}): ${text}\n`)
  }
})

test('every page of the groups Start, Build and Operate has a picture', () => {
  const tasks = taskGroups.filter(({ title }) => title !== 'Understand').flatMap(({ pages }) => pages)
  expect(tasks.filter(({ id }) => !/^ *!\[.+\]\(/m.test(pageOf(id))).map(({ id }) => id)).toEqual([])
})

test('every link leads to a file, and to a heading in it', () => {
  const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard', '*.md'], { cwd: root, encoding: 'utf8' }).trim().split('\n')
  const broken = files.flatMap((file) =>
    [...read(file).matchAll(/\]\(([^)\s]+)\)/g)].flatMap(([, link = '']) => {
      if (/^(?:https?:|\/(?!docs\/))/.test(link)) return []
      const [to = '', anchor] = link.split('#')
      // A brick’s help must link by the app’s URLs, because the app shows a relative link there as plain text.
      if (/^bricks\/(?!kit\/)[^/]+\/README/.test(file) && to.startsWith('.')) return [`${file}: ${link}`]
      const id = to.slice('/docs/'.length)
      const page = id.startsWith('bricks') ? `${id}/README.md` : `docs/${pageFileOf(id)}`
      const target = to.startsWith('/') ? page : to === '' ? file : path.join(path.dirname(file), to)
      const exists = existsSync(path.join(root, target)) && (anchor === undefined || anchorsOf(target).includes(anchor))
      return exists ? [] : [`${file}: ${link}`]
    }),
  )
  expect(broken).toEqual([])
})

test('the app links to the manual’s current pages and headings', () => {
  const links = found(/['"`(]\/docs\/(?!bricks|errors)([a-z-]+(?:#[\w-]+)?)['"`)]/g)
  const broken = links.filter((link) => {
    const [page, anchor] = link.split('#')
    return !manualPages.some(({ id }) => id === page) || (anchor !== undefined && !anchorsOf(`docs/${pageFileOf(page)}`).includes(anchor))
  })
  expect(links).not.toEqual([])
  expect(broken).toEqual([])
})

test('every environment variable that the sources read, and no other', () => {
  // Addresses that one part tells another, and a switch of the tests.
  const inner = new Set([
    'ENGINE_URL',
    'WEB_URL',
    'SUBSTRATE_CONTROL_URL',
    'PHAT_CRASH_AFTER',
    'PHAT_JOB_PROGRAM',
    'PHAT_SERVER_PROGRAM',
    'NODE_ENV',
  ])
  const names = found(/\benv(?:\.|\[`|, ')([A-Z][A-Z0-9_]+)/g).map((name) => (name.endsWith('_') ? `${name}NAME` : name))
  // OpenTelemetry’s packages read these.
  names.push(
    ...['EXPORTER_OTLP_HEADERS', 'SERVICE_NAME', 'RESOURCE_ATTRIBUTES', 'TRACES_SAMPLER', 'TRACES_SAMPLER_ARG'].map(
      (name) => `OTEL_${name}`,
    ),
  )
  const variables = section(pageOf('configuration'), 'Environment variables')
  const written = [...variables.matchAll(/^\| `([A-Z0-9_]+)`/gm)].map(([, name = '']) => name)
  expect(sorted(written)).toEqual(sorted(names).filter((name) => !inner.has(name)))
  for (const { id } of manualPages)
    expect(
      codeIn(pageOf(id)).filter((code) => /^[A-Z][A-Z0-9]*_[A-Z0-9_]+$/.test(code) && !written.includes(code)),
      id,
    ).toEqual([])
})

test('every file of the data folder, and no other', () => {
  // One that earlier releases left and a start removes, what a copy of Postgres holds, and a trial that is deleted at once.
  const inner = new Set(['cache', 'native', 'room.new'])
  const names = found(
    /path\.join\((?:options\.)?(?:home|phatDir|dir|folder), '([\w.-]+)/g,
    /^engine\/(host\/supervisor|host\/start|cli|adapters\/vault)\//,
  )
  names.push(...Object.values(SUBSTRATE_FILES).flatMap((file) => file.split('/')))
  const written = codeIn(section(pageOf('configuration'), 'Data folder')).flatMap((code) =>
    code.startsWith('/') ? [] : code.split('/').filter(Boolean),
  )
  expect(sorted(written)).toEqual(sorted(names).filter((name) => !inner.has(name)))
  const logs = found(/startNode\(.*?, '(\w+)',/g).map((part) => `${part}.log`)
  const writtenLogs = codeIn(section(pageOf('logs'), 'Log files')).filter((code) => /^\w+\.log$/.test(code))
  expect(sorted(writtenLogs)).toEqual(sorted([...logs, 'chain.log']))
})

test('git leaves out the data folders that the manual has people make in a clone', () => {
  const folders = [...pageOf('install').matchAll(/\bPHAT_DIR=([\w.-]+)/g)].map(([, folder]) => `${folder}/workers-password`)
  const ignored = execFileSync('git', ['check-ignore', ...folders], { cwd: root, encoding: 'utf8' })
  expect(ignored.trim().split('\n')).toEqual(folders)
})
