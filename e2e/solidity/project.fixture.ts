import { execFile } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'

const root = path.resolve(import.meta.dirname, '../..')

/** Where `scripts/test-prerequisites.mjs --heavy` installs Forge, Hardhat and the oldest compiler. */
export const TOOLS = path.join(import.meta.dirname, 'node_modules')

const manual = readFileSync(path.join(root, 'docs/contracts.md'), 'utf8')

/** Returns the manual’s code blocks in one language. */
export const snippetsIn = (language: string): string[] =>
  [...manual.matchAll(/^```(\w+)\n(.*?)^```$/gms)].flatMap(([, tag, code = '']) => (tag === language ? [code] : []))

/** A consumer’s project outside the checkout, which has installed the Solidity package from its tarball. */
export interface Project {
  folder: string
  packed: { filename: string; unpackedSize: number }
  /** Runs a program in the project, and returns its standard output. */
  run(file: string, args: string[], env?: Record<string, string>): Promise<string>
  write(file: string, content: string): void
}

/** Packs and installs the package, and adds the manual’s remapping and contracts to the files in `project/`. */
export async function createProject(): Promise<Project> {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-solidity-'))
  const run: Project['run'] = async (file, args, env) => {
    const options = { cwd: folder, env: { ...process.env, CI: 'true', SOLC_JS: path.join(root, 'node_modules/solc'), ...env } }
    const { stdout } = await promisify(execFile)(file, args, options).catch((error) => {
      throw new Error(`${error.message}\n${error.stdout}`, { cause: error })
    })
    return stdout
  }
  const write: Project['write'] = (file, content) => {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
    writeFileSync(path.join(folder, file), content)
  }

  write('package.json', '{}')
  const [packed] = JSON.parse(await run('npm', ['pack', '--json', path.join(root, 'packaging/contracts')]))
  await run('npm', ['install', '--offline', '--no-audit', `./${packed.filename}`])

  cpSync(path.join(import.meta.dirname, 'project'), folder, { recursive: true })
  cpSync(path.join(root, 'engine/contracts/test/ScriptedConsumer.sol'), path.join(folder, 'test/ScriptedConsumer.sol'))
  write('remappings.txt', snippetsIn('text').join(''))
  for (const code of snippetsIn('solidity')) {
    const name = /^contract (\w+)/m.exec(code)?.[1] ?? 'Mocks'
    write(name.endsWith('Test') ? `test/${name}.t.sol` : `src/${name}.sol`, code)
  }
  return { folder, packed, run, write }
}
