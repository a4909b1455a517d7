import type { RawReply } from './weather'

/** A fictitious attestation of reserves. The hashes below are of these exact bytes. */
export const DEMO_RESERVES =
  '{"asset":"USD","reserves":"1250000000.00","liabilities":"1243518204.37","auditor":"Example Audit LLP","asOf":"2026-09-30T00:00:00Z"}'

/** The CIDs of `DEMO_RESERVES`: as a raw block, and as a UnixFS file of one block. */
export const DEMO_RESERVES_CIDS = [
  'bafkreiaff4665ofw5w24go7o42br7vho4l2psmzx6iaomvewp7tu3cpsmm',
  'QmTLiwyDGpCZXFq1U75fKiiaf1D2vKXQFzRJqHSe6Wxpms',
] as const

/** A fictitious list of payments that are due. */
const DEMO_PAYOUTS = [
  { id: 'inv-1041', address: `0x${'a1'.repeat(20)}`, amount: '120' },
  { id: 'inv-1042', address: `0x${'b2'.repeat(20)}`, amount: '75.5' },
  { id: 'inv-1043', address: `0x${'c3'.repeat(20)}`, amount: '240' },
]

/** Returns a constant stored object by name, or undefined for an unknown one. */
export function objectReply(name: string): RawReply | undefined {
  if (name === 'payouts.json') return { status: 200, body: { payouts: DEMO_PAYOUTS } }
  return name === 'reserves.json' ? { status: 200, text: DEMO_RESERVES } : undefined
}

/** The CID of a folder that holds `DEMO_RESERVES` as `reserves.json`. */
export const DEMO_FOLDER_CID = 'bafybeicbgnlaftvbqtff5kmhsaugoctgeu3d3pu5e6h7ejj54o5gm7kouq'

/** The demo folder and its file as a base64 CAR archive, as `ipfs dag export` writes it. */
const DEMO_FOLDER_CAR =
  'OqJlcm9vdHOB2CpYJQABcBIgQTNWAs6hhMpeqYeQKGcKZiU2Pb6dJ4/yJT3jumZ9TqRndmVyc2lvbgFiAXASIEEzVgLOoYTKXqmHkChnCmYlNj2+nSeP8iU947pmfU6kEjgKJAFVEiAFLz3uuLbttcM77uaDH9Tu4vT5MzfyAOZUln/nTYnyYxINcmVzZXJ2ZXMuanNvbhiEAQoCCAGoAQFVEiAFLz3uuLbttcM77uaDH9Tu4vT5MzfyAOZUln/nTYnyY3siYXNzZXQiOiJVU0QiLCJyZXNlcnZlcyI6IjEyNTAwMDAwMDAuMDAiLCJsaWFiaWxpdGllcyI6IjEyNDM1MTgyMDQuMzciLCJhdWRpdG9yIjoiRXhhbXBsZSBBdWRpdCBMTFAiLCJhc09mIjoiMjAyNi0wOS0zMFQwMDowMDowMFoifQ=='

/** The id of an Arweave data item that holds `DEMO_RESERVES`. The item was signed with a throwaway Ed25519 key, and never uploaded. */
export const DEMO_ARWEAVE_ID = 'szbcYG8kvFnnqQx66yjW9H4D9Jes59yztAhuyuR_Np8'

const DEMO_SIGNED_FIELDS = {
  signature: '-_W6pVp_aAca3UNczk5l_g3vHfW0ZIYE4cTOEoOqL1MhIY_qTKHz3sqiCOSGYUPRMnaVSoTpSGZphzvTuxI-DQ',
  anchor: '',
  recipient: '',
  owner: { key: '1O8uIiXv49SI62dH4CbvpGvgdpRFeUtPGyUbuIV_EK8' },
  fee: { winston: '0' },
  quantity: { winston: '0' },
  tags: [{ name: 'Content-Type', value: 'application/json' }],
}

/** An IPFS gateway’s reply for a CID; undefined for content that it does not have. */
export function gatewayReply(cid: string, query: URLSearchParams): RawReply | undefined {
  if (cid === DEMO_FOLDER_CID && query.get('format') === 'car')
    return { status: 200, type: 'application/vnd.ipld.car', text: '', bytes: DEMO_FOLDER_CAR }
  return DEMO_RESERVES_CIDS.some((known) => known === cid) ? { status: 200, text: DEMO_RESERVES } : undefined
}

/** An Arweave gateway’s reply for `/raw/<id>`; undefined for an unknown id. */
export const arweaveDataReply = (id: string): RawReply | undefined =>
  id === DEMO_ARWEAVE_ID ? { status: 200, text: DEMO_RESERVES } : undefined

/** An Arweave gateway’s reply to the GraphQL query `transaction(id)`. */
export const arweaveFieldsReply = (id: string): RawReply => ({
  status: 200,
  body: { data: { transaction: id === DEMO_ARWEAVE_ID ? DEMO_SIGNED_FIELDS : null } },
})
