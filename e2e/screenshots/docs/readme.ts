import { dryRun, type Example } from '../reader'

export const follow: Example = async (reader) => {
  await reader.page.goto('/w/new?template=eth-usd-demo')
  await dryRun(reader)
  await reader.page.getByRole('button', { name: 'Per worker', exact: true }).click()
  await reader.save('docs/editor.png')
}
