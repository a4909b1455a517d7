import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import path from 'node:path'
import { json } from 'node:stream/consumers'
import type { Hex } from 'viem'
import * as z from 'zod'
import { type Collateral, collateralSchema, type EnclaveClaim } from '../../protocol/enclave/claim'
import { type Loopback, startLoopback } from '../http/loopback.fixture'

export const samplePath = (name: string): string => path.join(import.meta.dirname, 'samples', `${name}.json`)

const sampleSchema = z.object({
  quote: z.string().transform((hex): Hex => `0x${hex}`),
  collateral: collateralSchema,
  verifyAt: z.string().transform(Date.parse),
  eventLog: z.unknown().optional(),
})

/** Reads a published quote that has collateral. */
export const readSample = (name: string) => sampleSchema.parse(JSON.parse(readFileSync(samplePath(name), 'utf8')))

/** Serves collateral with the paths and headers of a PCCS. While `current` returns undefined, it responds with 503. */
export const serveCollateral = (current: () => Collateral | undefined): Promise<Loopback> =>
  startLoopback(({ url = '' }, response) => {
    const one = current()
    if (!one) return void response.writeHead(503).end()
    const send = (body: string | Buffer, header: string, chain: string) =>
      response.writeHead(200, { [header]: encodeURIComponent(chain) }).end(body)
    if (url === '/sgx/certification/v4/rootcacrl') response.end(one.root_ca_crl)
    else if (/^\/sgx\/certification\/v4\/pckcrl\?ca=(?:platform|processor)&encoding=der$/.test(url))
      send(Buffer.from(one.pck_crl, 'hex'), 'SGX-PCK-CRL-Issuer-Chain', one.pck_crl_issuer_chain)
    else if (url === `/tdx/certification/v4/tcb?fmspc=${JSON.parse(one.tcb_info).fmspc.toUpperCase()}`)
      send(`{"tcbInfo":${one.tcb_info},"signature":"${one.tcb_info_signature}"}`, 'TCB-Info-Issuer-Chain', one.tcb_info_issuer_chain)
    else if (url === '/tdx/certification/v4/qe/identity?update=standard')
      send(
        `{"enclaveIdentity":${one.qe_identity},"signature":"${one.qe_identity_signature}"}`,
        'SGX-Enclave-Identity-Issuer-Chain',
        one.qe_identity_issuer_chain,
      )
    else response.writeHead(404).end()
  })

/** Serves dstack’s `GetQuote` on a socket of the test’s own. */
export async function serveGuestAgent(socket: string, quoteFor: (reportData: Hex) => Omit<EnclaveClaim, 'sealingKey'>) {
  const server = createServer(async (request, response) => {
    if (request.method !== 'POST' || request.url !== '/GetQuote') return void response.writeHead(404).end()
    const { report_data } = z.object({ report_data: z.string() }).parse(await json(request))
    const { quote, events } = quoteFor(`0x${report_data}`)
    const log = events.map(({ name, payload }) => ({ imr: 3, event: name, event_payload: payload.slice(2) }))
    response.end(JSON.stringify({ quote: quote.slice(2), event_log: JSON.stringify(log), report_data, vm_config: '{}' }))
  })
  await once(server.listen(socket), 'listening')
  return { close: () => once(server.close(), 'close') }
}
