import { expect, onTestFinished, test } from 'vitest'
import { withQuery } from '../../adapters/prisma/safeguards/query'
import { createStore } from '../../adapters/prisma/store'
import { startEngineInProcess } from '../../runtime/testing/in-process-workers.fixture'
import { openInstallation } from '../../runtime/testing/installation.fixture'
import { openTestEngine } from '../../runtime/testing/test-engine.fixture'

const PUBLIC_URL = 'https://oracle.example/phat'

test('an engine stores its public URL, and one without a URL erases it only if it runs alone', { timeout: 180_000 }, async () => {
  const { settings, close } = await openInstallation()
  const store = createStore(settings.databaseUrl, { connections: 1 })
  onTestFinished(() => store.close().finally(close))
  const readUrl = () => withQuery(settings.databaseUrl, (query) => query('select public_url as url from instance'))
  async function withEngine(publicUrl: string | undefined, work: () => Promise<void>) {
    const engine = openTestEngine({ ...settings, publicUrl }, { run: startEngineInProcess, connections: 4 })
    await engine.start().then(work).finally(engine.close)
  }

  await withEngine(PUBLIC_URL, async () => {
    expect(await readUrl()).toEqual([{ url: PUBLIC_URL }])
    await withEngine(undefined, async () => expect(await readUrl()).toEqual([{ url: PUBLIC_URL }]))
  })
  await expect.poll(store.engines, { timeout: 30_000 }).toBe(0)
  await withEngine(undefined, async () => expect(await readUrl()).toEqual([{ url: null }]))
})
