import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import type { Http } from '../../interfaces'
import { type Collateral, collateralSchema } from '../../protocol/enclave/claim'
import { tryParseJson } from '../../protocol/enclave/event-log'
import type { Platform } from './verify-quote'

/** Intel’s Provisioning Certification Service (PCS). A caching service (PCCS) has the same paths. */
export const INTEL_PCS_URL = 'https://api.trustedservices.intel.com'
/** The distribution point in Intel’s root certificate. The PCS does not serve that revocation list, while a PCCS does. */
const INTEL_ROOT_CRL_URL = 'https://certificates.trustedservices.intel.com/IntelSGXRootCA.der'

const LIMITS = { timeoutMs: 20_000, maxBytes: 512 * 1024 }
const signedSchema = z.object({ tcbInfo: z.unknown().optional(), enclaveIdentity: z.unknown().optional(), signature: z.string() })

/** Returns the four URLs of a platform’s collateral. `service` may end with the API’s path, as PCCS settings often do. */
export function collateralUrls(service: string, { tee, fmspc, ca }: Platform) {
  const base = service.replace(/(?:\/(?:sgx|tdx)\/certification\/v4)?\/*$/, '')
  return {
    rootCrl: base === INTEL_PCS_URL ? INTEL_ROOT_CRL_URL : `${base}/sgx/certification/v4/rootcacrl`,
    pckCrl: `${base}/sgx/certification/v4/pckcrl?ca=${ca}&encoding=der`,
    tcbInfo: `${base}/${tee}/certification/v4/tcb?fmspc=${fmspc.toUpperCase()}`,
    qeIdentity: `${base}/${tee}/certification/v4/qe/identity?update=standard`,
  }
}

/**
 * Fetches the collateral for a platform, without verifying it. No URL comes from a quote, unlike in the library’s own client.
 * @throws {Fault} `enclave_collateral`.
 */
export async function fetchCollateral(http: Pick<Http, 'request'>, service: string, platform: Platform): Promise<Collateral> {
  async function get(url: string, ...chainHeaders: string[]) {
    const { status, headers, bytes = '' } = await http.request({ method: 'GET', url, headers: {}, bytesOnly: true, ...LIMITS })
    if (status !== 200) throw new Error(`${new URL(url).pathname} responded with status ${status}.`)
    const body = Buffer.from(bytes, 'base64')
    return { body, chain: decodeURIComponent(chainHeaders.map((name) => headers[name]).find(Boolean) ?? '') }
  }
  // A PCCS sends revocation lists as hex text, and Intel as DER.
  const crlOf = (body: Buffer) => (/^[0-9a-f]+\s*$/i.test(body.toString('latin1')) ? body.toString().trim() : body.toString('hex'))
  // Intel signs the compact JSON of the inner object. The schema passes that object on unchanged, so its keys keep their order.
  const signedOf = (body: Buffer) => signedSchema.safeParse(tryParseJson(body.toString())).data
  try {
    const urls = collateralUrls(service, platform)
    const [rootCrl, pckCrl, tcbInfo, qeIdentity] = await Promise.all([
      get(urls.rootCrl),
      get(urls.pckCrl, 'sgx-pck-crl-issuer-chain'),
      get(urls.tcbInfo, 'tcb-info-issuer-chain', 'sgx-tcb-info-issuer-chain'),
      get(urls.qeIdentity, 'sgx-enclave-identity-issuer-chain'),
    ])
    const [tcb, identity] = [signedOf(tcbInfo.body), signedOf(qeIdentity.body)]
    const collateral = collateralSchema.safeParse({
      root_ca_crl: crlOf(rootCrl.body),
      pck_crl: crlOf(pckCrl.body),
      pck_crl_issuer_chain: pckCrl.chain,
      tcb_info: JSON.stringify(tcb?.tcbInfo),
      tcb_info_signature: tcb?.signature,
      tcb_info_issuer_chain: tcbInfo.chain,
      qe_identity: JSON.stringify(identity?.enclaveIdentity),
      qe_identity_signature: identity?.signature,
      qe_identity_issuer_chain: qeIdentity.chain,
    })
    if (collateral.success) return collateral.data
    throw new Error(`The responses have no valid ${collateral.error.issues[0]?.path.join('.')}.`)
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    throw new Fault('enclave_collateral', `Intel’s collateral could not be fetched from ${new URL(service).host}. ${reason}`, {
      remedy: 'Try again later, or set PHAT_COLLATERAL_URL to another collateral service.',
      retry: true,
      cause,
    })
  }
}

/** Parses `PHAT_COLLATERAL_URL`. @throws {Fault} `settings_invalid`. */
export function collateralUrlFromEnv(env: NodeJS.ProcessEnv): string {
  const url = env.PHAT_COLLATERAL_URL
  if (!url) return INTEL_PCS_URL
  if (z.url({ protocol: /^https?$/ }).safeParse(url).success) return url
  throw new Fault('settings_invalid', 'PHAT_COLLATERAL_URL is not an HTTP URL.', { remedy: `Write it like ${INTEL_PCS_URL}.` })
}
