import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { openApi } from '@/app/_server/routing/openapi'
import { SUBSTRATE_FILES } from '@/engine/host/supervisor/substrate/files'
import { manualPages } from './pages'
import { anchorOf } from './read-page'

const root = path.resolve(import.meta.dirname, '../../../..')
const read = (file: string) => readFileSync(path.join(root, file), 'utf8')
const pageOf = (id: string) => read(`docs/${id}.md`)

/** What is written as code in a text. */
const codeIn = (text: string) => [...text.matchAll(/`([^`\n]+)`/g)].flatMap(([, code]) => code ?? [])
const sorted = (names: Iterable<string>) => [...new Set(names)].sort()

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

/** Replaces each `${NAME_HELP}` in a help text with that constant’s text. */
const withSharedHelp = (text: string): string =>
  text.replace(/\$\{(\w+_HELP)\}/g, (_, name) =>
    withSharedHelp(found(new RegExp(`const ${name} = \`([^\`]+)\``, 'g'), /^engine\/cli\//)[0] ?? ''),
  )

/** A command’s help, as its source has it: loading them all would take longer than all else here. */
const helpOf = (command: string) => withSharedHelp(/\bhelp(?::| =) `([^`]+)`/.exec(read(`engine/cli/commands/${command}.ts`))?.[1] ?? '')

test('every page is in the app and in the manual’s index, under its own title', () => {
  const files = readdirSync(path.join(root, 'docs')).filter((file) => file.endsWith('.md') && !['errors.md', 'README.md'].includes(file))
  expect(files.sort()).toEqual(manualPages.map(({ id }) => `${id}.md`).sort())
  for (const { id, title } of manualPages) {
    expect(pageOf(id).startsWith(`# ${title}\n`), id).toBe(true)
    expect(read('docs/README.md')).toContain(`](${id}.md)`)
  }
})

test('the README has at most 650 words', () => {
  expect(read('README.md').trim().split(/\s+/).length).toBeLessThanOrEqual(650)
})

test('every link leads to a file, and to a heading in it', () => {
  for (const file of ['README.md', 'docs/README.md', ...manualPages.map(({ id }) => `docs/${id}.md`)])
    for (const [, link = ''] of read(file).matchAll(/\]\(([^)\s]+)\)/g)) {
      if (/^https?:/.test(link)) continue
      const [to = '', anchor] = link.split('#')
      const target = to === '' ? file : path.join(path.dirname(file), to)
      expect(existsSync(path.join(root, target)), `${file}: ${link}`).toBe(true)
      if (anchor === undefined) continue
      const headings = [...read(target).matchAll(/^#+ (.+)$/gm)].map(([, title = '']) => anchorOf(title))
      expect(headings, `${file}: ${link}`).toContain(anchor)
    }
})

test('the command line: every command and flag, and no other', () => {
  const page = pageOf('command-line')
  const commands = [...read('engine/cli/main.ts').matchAll(/^ {2}'?([a-z-]+)'?: {\s+summary: /gm)].map(([, name = '']) => name)
  expect(sorted([...page.matchAll(/^\| \[`([a-z-]+)`\]/gm)].map(([, name = '']) => name))).toEqual(sorted(commands))
  const flagsOf = (text: string) => sorted([...text.matchAll(/(?<![\w-])--?[a-z][a-z-]*/g)].map(([flag]) => flag))
  for (const command of commands) {
    expect(helpOf(command), command).toContain(`phat ${command}`)
    // The help names one short form alone, and --no-install is an option of npx.
    const written = flagsOf(codeIn(section(page, command)).join(' ')).filter((flag) => flag !== '--out' && flag !== '--no-install')
    expect(written, command).toEqual(flagsOf(helpOf(command)))
  }
})

test('the API: every route, and no other', () => {
  const paths = Object.entries(openApi().paths as Record<string, object>)
  const routes = paths.flatMap(([at, methods]) =>
    Object.keys(methods).map((method) => `${method.toUpperCase()} ${at.slice('/api/v1/'.length)}`),
  )
  const written = [...pageOf('api').matchAll(/^\| `([A-Z]+ [^`]+)`/gm)].map(([, route = '']) => route)
  expect(written.sort()).toEqual(routes.sort())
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
  const writtenLogs = codeIn(section(pageOf('monitoring'), 'Log files')).filter((code) => /^\w+\.log$/.test(code))
  expect(sorted(writtenLogs)).toEqual(sorted([...logs, 'chain.log']))
})

test('git leaves out the data folders that the manual has people make in a clone', () => {
  const folders = [...pageOf('install').matchAll(/\bPHAT_DIR=([\w.-]+)/g)].map(([, folder]) => `${folder}/workers-password`)
  const ignored = execFileSync('git', ['check-ignore', ...folders], { cwd: root, encoding: 'utf8' })
  expect(ignored.trim().split('\n')).toEqual(folders)
})
