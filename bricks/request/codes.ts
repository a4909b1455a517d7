import type { CodeEntry } from '../kit'

/** The error codes of the Request brick. */
export const codes: Record<string, CodeEntry> = {
  no_consumers: {
    title: 'No consumer is listed',
    cause: 'A request trigger serves only the contracts under “Consumers”, and that list is empty.',
    remedy: 'Add your contract’s address. If it needs the router’s address first, deploy now and add the consumer with an upgrade.',
  },
  source_missing: {
    title: 'No source code is set',
    cause:
      'A Chainlink Functions request contains JavaScript, and the workflow answers only if that code is listed under “Source code”. That setting is empty, so every request gets an error.',
    remedy: 'Paste the JavaScript that your contract sends, or its keccak256 hash, under “Source code”.',
  },
  source_unknown: {
    title: 'A request has other source code',
    cause:
      'The JavaScript in a Functions request is not listed under the trigger’s “Source code”. The contract that sent the request gets an error with the hash of that JavaScript.',
    remedy: 'If the workflow does what that code does, enter the hash under “Source code” and upgrade the deployment.',
  },
  job_id_missing: {
    title: 'No job id is set',
    cause:
      'A Chainlink Operator contract can serve several jobs, so an Any API trigger needs the id of the job whose requests it should answer.',
    remedy: 'Enter the job id that your contract sends. It is the externalJobID of the Chainlink job.',
  },
  request_malformed: {
    title: 'A request is malformed',
    cause: 'The request’s CBOR data is invalid, repeats a key, is nested too deeply, or has text with a NUL character or invalid UTF-8.',
    remedy: 'Build the request with Chainlink’s Solidity libraries, and send binary data as bytes, not as a string.',
  },
  request_too_large: {
    title: 'A request is too large',
    cause: 'The request’s CBOR data, including any source code, has more than 32,768 bytes.',
    remedy: 'Send shorter arguments. The source code is never run, so a short placeholder can replace it.',
  },
  bad_sample: {
    title: 'The sample request is invalid',
    cause: 'The sample parameters of an Any API trigger are not a JSON object.',
    remedy: 'Write them like {"symbol":"ETH"}.',
  },
}
