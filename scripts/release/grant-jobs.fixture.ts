import { importBatchFile } from '../../engine/protocol/settle/safe-grant/builder.fixture'
import type { TestSafe } from '../../engine/runtime/testing/safe.fixture'
import type { Client } from '../../engine/sdk/client'

/** Has a Safe execute the setup files of a deployment’s jobs. */
export async function grantJobs({ client }: { client: Client }, safe: TestSafe, id: string): Promise<void> {
  const { grants } = await client.getSafeGrants({ params: { id } })
  for (const { kind, text } of grants.flatMap(({ files }) => files)) if (kind === 'setup') await safe.exec(...importBatchFile(text))
}
