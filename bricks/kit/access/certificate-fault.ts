import { Fault } from '../fault'

/** The fault for a server that demands a client certificate, or rejects the one that it got. `sign` is what shows it. */
export const certificateFault = (host: string, hasCertificate: boolean, sign: string): Fault =>
  hasCertificate
    ? new Fault('http_client_certificate', `${host} did not accept the “Client certificate” (${sign}).`, {
        remedy: 'Check that the certificate is for this API, has not expired, and includes its intermediate certificates.',
      })
    : new Fault('http_client_certificate', `${host} probably requires mutual TLS (${sign}), but no “Client certificate” is set.`, {
        remedy: 'Store the certificate and its key from the API’s provider as a secret, and enter it under “Client certificate”.',
      })
