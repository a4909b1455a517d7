import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'

const root = path.resolve(import.meta.dirname, '..')

/** The product, installed by npm into a temporary folder. */
export interface Installed {
  folder: string
  /** The executable that `npx --no-install phat` runs in that folder. */
  phat: string
  remove(): void
}

const npm = (args: string[], cwd: string) =>
  execFileSync('npm', [...args, '--no-audit', '--no-fund', '--prefer-offline'], {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  })

/** Installs the product into an empty folder, from `address` (any npm package specifier) or else from this clone’s two tarballs. */
export function installProduct(address?: string): Installed {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-installed-'))
  const pack = (source: string) =>
    path.join(folder, npm(['pack', source, '--silent', '--pack-destination', folder], root).trim().split('\n').at(-1) ?? '')
  npm(['install', '--silent', ...(address ? [address] : ['.', './packaging/contracts'].map(pack))], folder)
  return { folder, phat: path.join(folder, 'node_modules/.bin/phat'), remove: () => rmSync(folder, { recursive: true, force: true }) }
}
