import Provider from 'oidc-provider'
import { startLoopback } from './loopback.fixture'

/** The secret has characters that must be form-encoded in a Basic header. */
export const OAUTH_CLIENT = { clientId: 'fund', clientSecret: 'k9+Zq/4%x:Tw7=Lm2&Vb8' }

/** Creates a real OAuth2 server with one client. Its tokens last ten minutes, and its token endpoint is /token. */
export const createProvider = (): Provider =>
  new Provider('http://127.0.0.1', {
    clients: [
      {
        client_id: OAUTH_CLIENT.clientId,
        client_secret: OAUTH_CLIENT.clientSecret,
        grant_types: ['client_credentials'],
        redirect_uris: [],
        response_types: [],
      },
    ],
    scopes: ['prices'],
    features: { clientCredentials: { enabled: true }, devInteractions: { enabled: false } },
    ttl: { ClientCredentials: 600 },
  })

/** Starts `oidc-provider` on loopback. Every path but /token is an API that requires one of its tokens, and answers with JSON. */
export async function startOauthServer(answer: (token: string) => unknown) {
  const provider = createProvider()
  const handle = provider.callback()
  const server = await startLoopback(async (request, response) => {
    if (request.url === '/token') return void handle(request, response)
    const token = request.headers.authorization?.replace('Bearer ', '') ?? ''
    const isValid = await provider.ClientCredentials.find(token)
    response.writeHead(isValid ? 200 : 401, { 'content-type': 'application/json' })
    response.end(JSON.stringify(isValid ? answer(token) : { error: 'invalid_token' }))
  })
  return { ...server, ...OAUTH_CLIENT, provider, tokenUrl: `${server.origin}/token` }
}
