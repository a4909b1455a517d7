import { execFile, execFileSync } from 'node:child_process'
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { brotliDecompressSync } from 'node:zlib'
import { PHAT, startInstance } from '../instance'
import { readReleased } from './releases.fixture'

/** The part of `expected.json` that every release has. `throwaway` is missing for a release that ran without an access token. */
export interface Expected {
  workflows: string[]
  /** `is` names the purpose of a deployment. A deployment without it is a schedule. */
  deployments: {
    id: string
    name: string
    status: string
    runs: number
    is?: string
    bundleId?: string
    versions?: number
    operatorReason?: string
  }[]
  runs: number
  settled: { id: string; amount?: string }[]
  feeds?: { deployment: string; address: string }[]
  /** The id of the run in each evidence file. Only releases from 0.2.0 on have it. */
  evidence?: Record<string, string>
  throwaway?: { accessToken: string; backupPassphrase: string }
}

/** Where the data comes from: the release's data folder, or its backup file. */
export type Source = 'installation.tar.br' | 'installation.backup'

interface RequestOptions {
  /** JSON, or a string that is sent as it is. A request with a body is a POST unless `method` is given. */
  body?: object | string
  method?: string
  /** The bearer token, by default the installation's access token. */
  token?: string
  headers?: Record<string, string>
}

/** The current code, running on a temporary copy of a release's data. Routes are relative to `/api/v1/`. */
export interface ReleasedInstallation {
  url: string
  chainRpcUrl: string
  engineUrl: string
  /** The copy of the operator's node folder. It exists only if the archive holds one. */
  nodeFolder: string
  request(route: string, options?: RequestOptions): Promise<Response>
  /** The JSON body of the response. @throws unless the status is 2xx */
  json<T = unknown>(route: string, options?: RequestOptions): Promise<T>
  /** Stops the product and removes the copy. */
  stop(): Promise<void>
}

const root = path.resolve(import.meta.dirname, '../..')

async function restoreBackup(file: string, home: string, passphrase = ''): Promise<void> {
  const { DATABASE_URL: _, ...inherited } = process.env
  const env = { ...inherited, PHAT_DIR: home, PHAT_PASSPHRASE: passphrase }
  await promisify(execFile)(process.execPath, [PHAT, 'restore', file], { cwd: path.dirname(home), env })
}

/** Unpacks or restores the data of a release into a temporary folder, and starts the product on it with the variables `env`. */
export async function startReleased(
  folder: string,
  source: Source = 'installation.tar.br',
  env: Record<string, string> = {},
): Promise<ReleasedInstallation> {
  // A release’s further installations have the credentials of its main one.
  const described = existsSync(path.join(folder, 'expected.json')) ? folder : path.dirname(folder)
  const { throwaway } = readReleased<Expected>(described, 'expected.json')
  const temporary = mkdtempSync(path.join(os.tmpdir(), 'phat-released-'))
  const remove = () => rmSync(temporary, { recursive: true, force: true })
  try {
    // Under root, Postgres runs as another user, who must be able to traverse this folder.
    chmodSync(temporary, 0o711)
    const [file, home] = [path.join(folder, source), path.join(temporary, 'phat')]
    if (source === 'installation.backup') await restoreBackup(file, home, throwaway?.backupPassphrase)
    else execFileSync('tar', ['-xpf', '-', '-C', temporary], { input: brotliDecompressSync(readFileSync(file)) })
    // Two tests may start the same release concurrently, so each copy picks free ports instead of the recorded ones.
    rmSync(path.join(home, 'ports.json'), { force: true })
    const instance = await startInstance({
      home,
      log: path.join(root, `test-results/released-${path.relative(import.meta.dirname, folder).replace(path.sep, '-')}-${source}.log`),
      env: throwaway ? { ...env, PHAT_ACCESS_TOKEN: throwaway.accessToken } : env,
    })
    const { origin: url } = new URL(instance.url)
    return {
      url,
      chainRpcUrl: instance.chainRpcUrl,
      engineUrl: `http://127.0.0.1:${readReleased<{ engine: number }>(home, 'ports.json').engine}`,
      nodeFolder: path.join(temporary, 'node'),
      ...createClient(url, throwaway?.accessToken),
      stop: () => instance.stop().finally(remove),
    }
  } catch (error) {
    remove()
    throw error
  }
}

function createClient(url: string, accessToken: string | undefined): Pick<ReleasedInstallation, 'request' | 'json'> {
  const request = (route: string, { body, method = body ? 'POST' : 'GET', token = accessToken, headers }: RequestOptions = {}) =>
    fetch(`${url}/api/v1/${route}`, {
      method,
      headers: { 'content-type': 'application/json', ...(token ? { authorization: `Bearer ${token}` } : {}), ...headers },
      body: typeof body === 'object' ? JSON.stringify(body) : (body ?? null),
    })
  return {
    request,
    async json(route, options) {
      const response = await request(route, options)
      if (!response.ok) throw new Error(`${route} responded with ${response.status}: ${await response.text()}`)
      return response.json()
    },
  }
}
