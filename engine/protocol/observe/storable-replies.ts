import { Fault, type Host } from '../../../bricks/kit'

/** The fault of a response that cannot be stored in a run’s record. */
export const unstorableReplyFault = (): Fault =>
  new Fault('reply_unstorable', 'A response contains a NUL character or a lone surrogate, which is not valid text.', {
    remedy: 'Use a source that responds with text or JSON.',
  })

/** Fails a request whose response cannot be stored, so that the rest of the observation can be. Lone surrogates are replaced later. */
export const withStorableReplies = (http: Host['http']): Host['http'] => ({
  async request(request) {
    const reply = await http.request(request)
    if (reply.body.includes('\u0000')) throw unstorableReplyFault()
    return reply
  },
})
