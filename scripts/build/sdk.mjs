import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { build } from 'esbuild'

const SOURCES = 'engine/sdk'
const ENTRY_POINTS = ['index', 'client/index']
/** A module specifier in a declaration file. Lines of doc comments, which may hold examples, do not match. */
const SPECIFIER = /^(?!\s*\/?\*)(.*\b(?:from |import\()['"])([^'"]+)/gm

/**
 * Builds what the package’s entry points need besides the programs: their declarations, and the client. The client is a bundle of its own,
 * without Node.js imports, so that it also runs in browsers. `npm start` needs none of this.
 * @param {string} root
 */
export async function buildSdk(root) {
  const into = path.join(root, 'dist/sdk')
  const stampFile = path.join(into, 'sources.sha256')
  const client = await bundleClient(root)
  const stamp = stampOf(root, client)
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp) return
  const declarations = await emitDeclarations(path.join(root, SOURCES))
  rmSync(into, { recursive: true, force: true })
  write(path.join(into, 'client/index.js'), client)
  for (const [name, text] of declarations) write(path.join(into, `${name}.d.ts`), text)
  write(stampFile, stamp)
}

/** @param {string} root */
async function bundleClient(root) {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: [`${SOURCES}/client/index.ts`],
    write: false,
    bundle: true,
    format: 'esm',
    platform: 'neutral',
    target: 'es2022',
  })
  return outputFiles.map(({ text }) => text).join('')
}

/**
 * Loading TypeScript takes seconds, so unchanged sources are not built again. The stamp includes the client’s bundle, because the client
 * imports modules from outside the SDK’s folder.
 * @param {string} root @param {string} client
 */
function stampOf(root, client) {
  const sources = readdirSync(path.join(root, SOURCES), { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'))
  const hash = createHash('sha256').update(client)
  for (const file of [...sources.map((source) => `${SOURCES}/${source}`), 'scripts/build/sdk.mjs', 'package-lock.json'])
    hash.update(readFileSync(path.join(root, file)))
  return hash.digest('hex')
}

/** @param {string} file @param {string} text */
function write(file, text) {
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, text)
}

/**
 * Emits the declarations of the entry points and of the modules that those declarations import, one file at a time, as with
 * `isolatedDeclarations`.
 * @param {string} folder @returns {Promise<Map<string, string>>} the texts by module name
 * @throws if a public type refers to anything outside the folder, which users do not have
 */
async function emitDeclarations(folder) {
  const { default: ts } = await import('typescript')
  const declarations = new Map()
  const names = new Set(ENTRY_POINTS)
  // A Set’s iterator also visits what is added during the loop.
  for (const name of names) {
    const fileName = `${SOURCES}/${name}.ts`
    const source = readFileSync(path.join(folder, `${name}.ts`), 'utf8')
    const { outputText, diagnostics = [] } = ts.transpileDeclaration(source, { fileName, reportDiagnostics: true })
    const [problem] = diagnostics
    if (problem) {
      const line = source.slice(0, problem.start).split('\n').length
      throw new Error(`${fileName}:${line}: ${ts.flattenDiagnosticMessageText(problem.messageText, '\n')}`)
    }
    const text = outputText.replace(SPECIFIER, (_, before, specifier) => {
      const imported = path.posix.join(path.posix.dirname(name), specifier)
      if (!specifier.startsWith('.') || imported.startsWith('..'))
        throw new Error(`A public type of ${fileName} refers to ${specifier}. Declare that type within ${SOURCES}.`)
      names.add(imported)
      return `${before}${specifier}.js`
    })
    declarations.set(name, text)
  }
  return declarations
}
