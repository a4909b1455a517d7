import { cardOf, deployWithThrowawayKey } from '../deployment-steps'
import { draftSentence, type Example } from '../reader'

export const follow: Example = async (reader) => {
  const { page, label, button, save, serve } = reader
  const status = (name: string) => page.locator('main').getByText(label(name), { exact: true }).filter({ visible: true }).first()
  const messages = cardOf(page, label('Messages and uploads'))
  // The messages are the last in a row of the run’s steps.
  const steps = messages.locator('..')

  const receiver = await serve('Waiting for messages')
  const draft = await draftSentence(reader, 'send ETH/USD')
  await draft.getByText('Agreed value').waitFor()
  await save('public/docs/messages-draft.png', draft)

  await button('Open in the editor').click()
  await deployWithThrowawayKey(reader)
  await button('Run now').click()
  await receiver.printed('The price is')
  await status('Sent').waitFor()
  const deployment = page.url()

  await receiver.stop()
  await button('Run now').click()
  await page
    .locator('main')
    .getByRole('row')
    .filter({ hasText: label('Retrying a message') })
    .getByRole('link')
    .first()
    .click()
  await messages.getByText('Next attempt').waitFor()
  await save('public/docs/messages-retrying.png', steps)

  await (await serve('Waiting for messages')).printed('The price is')
  await status('Sent').waitFor()
  // The run’s status can change before its steps do.
  await messages.getByText('done', { exact: true }).waitFor()
  await save('public/docs/messages-sent.png', steps)

  await page.goto(deployment)
  await button('Pause').click()
  await page.getByRole('button', { name: 'Resume' }).first().waitFor()
}
