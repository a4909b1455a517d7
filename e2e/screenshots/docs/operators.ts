import type { Example } from '../reader'

const OWNER = '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY'

export const follow: Example = async ({ page, label, button, save }) => {
  const invitations = page.getByRole('region', { name: 'Invitations' })

  await page.goto('/operators')
  await button('Invite operators').click()
  await page.getByRole('textbox', { name: label('Owner’s address') }).fill(OWNER)
  for (const number of [1, 2, 3, 4]) {
    await button(number === 1 ? 'Invite an operator' : 'Invite another').click()
    await invitations.getByRole('region', { name: `Command of invitation ${number}` }).waitFor()
  }
  await save('public/docs/operators-invitations.png', invitations.getByRole('list').first())
}
