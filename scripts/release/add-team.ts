import { createClient } from '../../engine/sdk/client'
import type { Running } from './running-release'

/** Invites a member, who joins and creates an API token. */
async function addMember({ url, client }: Running, name: string, role: 'admin' | 'editor' | 'viewer') {
  async function post(route: string, body: object, cookie = '') {
    const headers = { 'content-type': 'application/json', origin: url, cookie }
    const response = await fetch(`${url}/api/v1/${route}`, { method: 'POST', headers, body: JSON.stringify(body) })
    if (!response.ok) throw new Error(`${route} responded with ${response.status}: ${await response.text()}`)
    return response
  }
  const { secret } = await client.invite({ body: { name, role } })
  const [cookie] = (await post('session/join', { secret })).headers.get('set-cookie')?.split(';') ?? []
  const apiToken: string = (await (await post('account/tokens', { name: 'Released', days: null }, cookie)).json()).secret
  const { member } = await createClient({ url, token: apiToken }).getSession()
  return { id: member?.id, name, role, apiToken }
}

/** Adds a member of each role. Their tokens never expire. */
export const addTeam = async (running: Running) => [
  await addMember(running, 'Admin', 'admin'),
  await addMember(running, 'Editor', 'editor'),
  await addMember(running, 'Viewer', 'viewer'),
]
