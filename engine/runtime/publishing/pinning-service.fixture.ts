import { buffer } from 'node:stream/consumers'
import { rawCidOf } from '../../../bricks/kit/storage/cid'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { readForm } from '../testing/storage.fixture'

export const PINATA_JWT = 'eyJ-planted-pinata-key-7c21d8'

/** How the stand-in responds: it stores the upload, never responds, reports the CID of other content, or fails with a status. */
type Behaviour = 'stores' | 'hangs' | 'lies' | number

/** Starts a stand-in for Pinata’s upload route. An error response quotes the request’s key. A PUT is accepted without a CID. */
export async function startPinningService() {
  const uploads: { text: string; authorization: string | undefined }[] = []
  let behaviour: Behaviour = 'stores'
  const server = await startLoopback(async (request, response) => {
    if (request.method === 'PUT') return void (await buffer(request).then(() => response.end()))
    const { authorization } = request.headers
    const file = (await readForm(request)).get('file')
    const text = file instanceof Blob ? await file.text() : ''
    uploads.push({ text, authorization })
    if (behaviour === 'hangs') return
    const cid = rawCidOf(Buffer.from(behaviour === 'lies' ? 'other' : text)).toString()
    const [status, body] = typeof behaviour === 'number' ? [behaviour, { error: `Refused ${authorization}` }] : [200, { data: { cid } }]
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  })
  return {
    ...server,
    uploads,
    config: { to: 'ipfs', service: 'pinata', pinataUrl: server.origin, pinataJwt: PINATA_JWT },
    behave(next: Behaviour) {
      behaviour = next
    },
  }
}
