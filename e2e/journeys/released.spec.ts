import { execFileSync } from 'node:child_process'
import { chmodSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { expect } from '@playwright/test'
import { startInstance } from '../instance'
import { readReleased, releases } from '../released/releases.fixture'
import { test } from './test.fixture'

interface Expected {
  workflows: string[]
  deployments: { id: string; name: string; status: string; runs: number }[]
  runs: number
  settled: { id: string; amount: string }[]
}
interface Listed {
  id: string
  name: string
  status: string
  runs: number
}

/** A deployment of the installations kept here is due each minute, and a busy machine may miss one. */
const TIMEOUT_MS = 240_000

for (const { commit, folder } of releases)
  test(`the installation of release ${commit} opens, shows what it showed, and goes on`, async ({ page }) => {
    test.setTimeout(600_000)
    const expected = readReleased<Expected>(folder, 'expected.json')
    const place = mkdtempSync(path.join(os.tmpdir(), 'phat-released-'))
    // As root, the database runs as another user, who passes through here.
    chmodSync(place, 0o711)
    execFileSync('tar', ['-xpf', '-', '-C', place], { input: brotliDecompressSync(readFileSync(path.join(folder, 'installation.tar.br'))) })
    const instance = await startInstance({
      home: path.join(place, 'phat'),
      log: path.resolve(import.meta.dirname, `../../test-results/released-${commit}.log`),
    })
    try {
      const ask = async <T>(address: string): Promise<T> => (await page.request.get(`${instance.url}/api/v1/${address}`)).json()
      const deployments = async () => (await ask<{ deployments: Listed[] }>('deployments')).deployments

      const { workflows } = await ask<{ workflows: { name: string }[] }>('workflows')
      expect(workflows.map(({ name }) => name).sort()).toEqual(expected.workflows.toSorted())
      const found = await deployments()
      for (const { id, name, status, runs } of expected.deployments) {
        const same = found.find((one) => one.id === id)
        expect(same).toMatchObject({ name, status })
        expect(same?.runs, name).toBeGreaterThanOrEqual(runs)
        const { graph, bundleId } = await ask<{ graph: object; bundleId: string }>(`deployments/${id}`)
        const compiled = await page.request.post(`${instance.url}/api/v1/compile`, { data: { graph } })
        expect(await compiled.json(), `the drawing of ${name}`).toMatchObject({ bundleId })
        const { sums } = await ask<{ sums: { bytes: number } }>(`operator/usage?search=${id}`)
        expect(sums.bytes, name).toBeGreaterThan(0)
      }
      for (const { id, amount } of expected.settled) {
        const { runs } = await ask<{ runs: { id: string; amount?: string }[] }>(`runs?status=settled&limit=200`)
        expect(runs.find((run) => run.id === id)?.amount, id).toBe(amount)
        expect(await ask(`runs/${id}`), id).toMatchObject({ id, status: 'settled' })
      }

      await page.goto(`${instance.url}/deployments`)
      for (const { name } of expected.deployments) await expect(page.getByRole('link', { name })).toBeVisible()

      for (const { id, name, runs } of expected.deployments) {
        const fresh = async () =>
          (await ask<{ runs: { number: number; status: string }[] }>(`runs?deployment=${id}`)).runs
            .filter(({ number }) => number > runs)
            .map(({ status }) => status)
        // A price that hardly moved is looked at, agreed on, and not written.
        await expect
          .poll(fresh, { message: `${name} runs again`, timeout: TIMEOUT_MS })
          .toEqual(expect.arrayContaining([expect.stringMatching(/^(settled|skipped)$/)]))
      }
    } finally {
      await instance.stop()
      rmSync(place, { recursive: true, force: true })
    }
  })
