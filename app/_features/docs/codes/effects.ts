import type { CodeGroup } from './entry'

/** Errors in sending messages and uploads after the agreement. */
export const effectCodes: CodeGroup = {
  id: 'effects',
  title: 'Messages and uploads',
  text: 'One worker sends a message or an upload after enough workers have signed it. If that fails, the next worker tries.',
  codes: {
    effect_failed: {
      title: 'A message or upload failed permanently',
      cause:
        'The receiving service rejected the message or upload permanently, or all retries failed. Retries normally end after 12 hours. The run’s error message includes the receiver’s last response.',
      remedy: 'Fix the cause, then choose “Send again” on the run’s page.',
    },
    upload_failed: {
      title: 'The upload failed, so nothing was settled',
      cause:
        'Storage write is set to “Store first, then settle”, so nothing is written to the chain until the upload succeeds. The upload could not start, was rejected, or did not succeed before the reports expired.',
      remedy:
        'Fix the cause. Choose “Send again” on the run’s page if the upload was rejected and the reports are still valid. Otherwise, start a new run.',
    },
    storage_unconfirmed: {
      title: 'The storage service did not confirm the upload',
      cause: 'The response has a success status, but no CID or item id, or an IPFS node does not list the content as pinned.',
      remedy: 'Check that the URL is the service’s upload API, and that the right service is selected.',
    },
    storage_mismatch: {
      title: 'The storage service reported another id',
      cause: 'The CID or item id in the response does not belong to the uploaded content, so the content does not count as stored.',
      remedy: 'Use another service. An IPFS service must store small files as one raw block, with a version 1 CID.',
    },
    storage_payment: {
      title: 'The Arweave bundler requires payment',
      cause: 'The item is too large for the bundler’s free tier, or the wallet has used up its free allowance and its credits.',
      remedy: 'Buy credits for the wallet, and send the upload again.',
    },
    bad_wallet_key: {
      title: 'The wallet key is invalid',
      cause: 'The secret that signs Arweave uploads is not a private key in a supported format.',
      remedy: 'Store the JSON of an Arweave key file, an Ethereum key as 64 hex digits, or a Solana key in base58.',
    },
    write_result_unknown: {
      title: 'The result of a write is unknown',
      cause:
        'The steps after a write did not run. Either no final block showed the result within a day of the call’s expiry, or another transaction has made the call, possibly with other values.',
      remedy: 'Look the call up in a block explorer. If its chain was unreachable, choose Send again on the run’s page to check again.',
    },
    response_before_finality: {
      title: 'The response times out before the write is final',
      cause: 'Respond follows a write, whose result needs a final block. On this chain, that takes longer than Respond’s “Timeout”.',
      remedy: 'Have the caller repeat the same message until it gets the response, or send the result with HTTP send.',
    },
    effect_expired: {
      title: 'The message is too old to send',
      cause:
        'To prevent replays, workers send a run’s messages only for 24 hours after they fetched that run’s data, or after the result of the write that a message follows.',
      remedy: 'Start a new run.',
    },
    effect_superseded: {
      title: 'A newer run writes to the same URL',
      cause: 'The brick replaces the same object in every run, so repeating an older run’s request would restore old data.',
      remedy: 'Check the result of the newer run. To keep the data of every run, put {{run}} into the “Object URL” of Storage write.',
    },
    receiver_refused: {
      title: 'The receiver reported an error',
      cause: 'The response had a success status, but its body contained an error or was a web page.',
      remedy:
        'Correct what the receiver’s response names, such as the URL or the content. If the receiver of HTTP send did accept the message, turn on “Ignore errors in the response body”. For Notify, ask an admin to add the host to PHAT_IGNORE_BODY_ERRORS instead.',
    },
    mail_refused: {
      title: 'The mail server rejected the email',
      cause: 'The SMTP server permanently rejected the password, the message or a recipient. Rejected recipients are listed by address.',
      remedy: 'Read the server’s response, and check the user name, password, sender and recipients.',
    },
    mail_unreachable: {
      title: 'The mail server is unavailable',
      cause: 'The SMTP server did not respond, closed the connection, reported a temporary failure, or offers no trusted encryption.',
      remedy: 'Check the host, port and encryption. If they are correct, the server or the network is down.',
    },
  },
}
