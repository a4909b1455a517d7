// Written by "npm run generate" from the folders beside it. Do not edit.
import answer from './answer'
import bound from './bound'
import byField from './by-field'
import chainEvent from './chain-event'
import chainThreshold from './chain-threshold'
import change from './change'
import collect from './collect'
import condition from './condition'
import constant from './constant'
import contractWrite from './contract-write'
import convert from './convert'
import counter from './counter'
import cron from './cron'
import csv from './csv'
import decode from './decode'
import dedupe from './dedupe'
import deviation from './deviation'
import document from './document'
import encode from './encode'
import evmRead from './evm-read'
import ewma from './ewma'
import fallback from './fallback'
import feedRead from './feed-read'
import feedWrite from './feed-write'
import forEach from './for-each'
import form from './form'
import formula from './formula'
import graphql from './graphql'
import hash from './hash'
import httpFetch from './http-fetch'
import httpSend from './http-send'
import hysteresis from './hysteresis'
import identical from './identical'
import interval from './interval'
import jsonSelect from './json-select'
import jumpLimit from './jump-limit'
import list from './list'
import lookup from './lookup'
import loop from './loop'
import manual from './manual'
import maxAge from './max-age'
import meanTrimmed from './mean-trimmed'
import median from './median'
import merge from './merge'
import mode from './mode'
import newBlock from './new-block'
import notify from './notify'
import onFailure from './on-failure'
import once from './once'
import parseNumber from './parse-number'
import performOnce from './perform-once'
import pickOne from './pick-one'
import previous from './previous'
import priceMove from './price-move'
import priceOracle from './price-oracle'
import random from './random'
import randomRequest from './random-request'
import rateLimit from './rate-limit'
import regexExtract from './regex-extract'
import request from './request'
import respond from './respond'
import round from './round'
import safeCalls from './safe-calls'
import script from './script'
import sources from './sources'
import statefulScript from './stateful-script'
import stop from './stop'
import storageRead from './storage-read'
import storageWrite from './storage-write'
import substrateCall from './substrate-call'
import substrateEvent from './substrate-event'
import substrateRead from './substrate-read'
import switchBrick from './switch'
import textTemplate from './text-template'
import time from './time'
import twap from './twap'
import union from './union'
import units from './units'
import webhook from './webhook'
import whenPresent from './when-present'
import xml from './xml'

/** Every brick there is, by name. */
export const bricks = [
  answer,
  bound,
  byField,
  chainEvent,
  chainThreshold,
  change,
  collect,
  condition,
  constant,
  contractWrite,
  convert,
  counter,
  cron,
  csv,
  decode,
  dedupe,
  deviation,
  document,
  encode,
  evmRead,
  ewma,
  fallback,
  feedRead,
  feedWrite,
  forEach,
  form,
  formula,
  graphql,
  hash,
  httpFetch,
  httpSend,
  hysteresis,
  identical,
  interval,
  jsonSelect,
  jumpLimit,
  list,
  lookup,
  loop,
  manual,
  maxAge,
  meanTrimmed,
  median,
  merge,
  mode,
  newBlock,
  notify,
  onFailure,
  once,
  parseNumber,
  performOnce,
  pickOne,
  previous,
  priceMove,
  priceOracle,
  random,
  randomRequest,
  rateLimit,
  regexExtract,
  request,
  respond,
  round,
  safeCalls,
  script,
  sources,
  statefulScript,
  stop,
  storageRead,
  storageWrite,
  substrateCall,
  substrateEvent,
  substrateRead,
  switchBrick,
  textTemplate,
  time,
  twap,
  union,
  units,
  webhook,
  whenPresent,
  xml,
] as const
