import { numberWords, type Words } from './meaning'

/** The English vocabulary. */
export const english: Words = {
  ...numberWords(`zero one two three four five six seven eight nine ten eleven twelve fifteen twenty thirty forty fifty sixty seventy
    eighty ninety`),
  filler: `the it its it's is are be been being was has have had i i'd i'm i'll my me our us we you your please pls plz thanks
    thank hi hey hello want wants need would like could can should will do does that this these there of from with using use
    via into as get gets getting got go goes going went gone make create build set set_up setup just also then so some
    simple new current currently latest live spot token coin crypto time local_time median channel chat group server bot
    app way looking how_to how_do_i how_can_i automatically immediately right_now now level mark threshold trading
    trades either either_way either_direction any starts start speed itself value field column path json api address function
    take only ever becomes workflow interval across keep fresh up_to_date range out let let's kindly cheers thx ty
    thanks_a_lot very_much possible which about quick sharp good_morning pair data based_on aggregated yo needs runs
    protocol lending_protocol dapp project defi different separate independent several worried concerned interested
    wondering team really actually basically maybe ok okay dear great appreciate help able ahead straight_away
    right_away asap instantly directly always real_time realtime their them we're we'd we've i've hoping hope trying
    try_to building love nice happens_to back finally eventually already even anymore how_much how_many`,
  one: 'a an',
  and: 'and',
  or: 'or',
  when: 'when whenever whether if once as_soon_as every_time each_time any_time anytime in_case wen',
  in: `in within inside in_the_last in_the_past within_the_last over_the_last over_the_past in_under in_less_than vs versus
    against`,
  on: 'on onto',
  at: 'at',
  to: 'to',
  by: 'by',
  for: 'for',
  per: 'per',
  every: 'every each',
  times: 'times x',
  'times:1': 'once_a once_an once_per once_every',
  'times:2': 'twice',
  'unit:1000': 's sec secs second seconds',
  'unit:60000': 'min mins minute minutes',
  'unit:900000': 'quarter_hour quarter_of_an_hour',
  'unit:3600000': 'h hr hrs hour hours',
  'unit:86400000': 'd day days',
  'unit:604800000': 'w week weeks',
  'often:60000': 'minutely',
  'often:3600000': 'hourly',
  'often:86400000': 'daily everyday',
  'often:604800000': 'weekly',
  'day:monthly': 'monthly every_month first_of_every_month first_of_each_month each_month once_a_month',
  'day:1': 'monday mondays mon',
  'day:2': 'tuesday tuesdays tue',
  'day:3': 'wednesday wednesdays wed',
  'day:4': 'thursday thursdays thu',
  'day:5': 'friday fridays fri',
  'day:6': 'saturday saturdays sat',
  'day:0': 'sunday sundays sun',
  'day:1-5': 'weekday weekdays workday workdays business_day business_days working_day working_days',
  'day:6,0': 'weekend weekends',
  through: 'through thru till until',
  'clock:12:00': 'noon midday',
  'clock:0:00': 'midnight',
  oclock: "o'clock oclock",
  'daytime:am': 'am a.m morning mornings',
  'daytime:pm': 'pm p.m evening evenings afternoon afternoons',
  'daytime:night': 'night nightly nights',
  percent: 'percent per_cent pct',
  above: `above over exceeds exceed exceeding surpasses tops beyond past higher higher_than greater_than stronger_than
    faster_than greater north_of bigger_than back_above back_over
    larger larger_than bigger in_excess_of more_expensive_than pricier_than upwards_of`,
  'above:more': 'more more_than',
  below: `below under beneath less less_than lower lower_than cheaper_than south_of smaller_than sub cheaper back_below
    back_under smaller fewer_than weaker_than slower_than less_expensive_than`,
  least: 'at_least minimum no_less_than no_lower_than no_fewer_than',
  most: 'at_most max maximum no_more_than not_more_than no_higher_than no_greater_than',
  reach: 'hit hits reach reaches reached touches',
  'reach:past': 'cross crosses crossed breaks passes',
  outside: `outside leaves out_of_range not_between isn't_between isnt_between no_longer_between not_within no_longer_within
    not_in_the_range not_in_range exits`,
  'move:moves': 'move moves moved movement change changes changed swings swing fluctuates deviates differs shifts drifts varies',
  'move:rises': `up rise rises rising rose climbs jumps gains increases increase pumps spikes surges moons soars rallies grows pump
    spike jump skyrockets`,
  'move:falls': `down drop drops dropped dropping fall falls falling fell dips dip sinks loses decreases decrease dumps crashes crash
    tanks plunges slips slides declines plummets tumbles collapses slumps lost`,
  vague: 'a_lot lots much big large huge sharply significantly suddenly certain specific target low high cheap expensive too',
  deviation: 'deviation dev',
  heartbeat: 'heartbeat heart_beat',
  average: 'average avg averaged',
  'average:time': 'twap time_weighted moving_average rolling_average',
  price: 'price prices rate exchange_rate quote worth costs',
  markets: 'exchanges exchange sources source markets venues',
  decimals: 'decimals decimal_places digits',
  'write:verb': 'write writes written writing publish published publishes settle publishing',
  'write:weak': `update updates updated updating refresh push post put store save record refreshes refreshed pushes pushed posts
    posted stores stored saved recorded submit mirror mirrors mirroring copy relay replicate bridge
    posting pushing putting storing saving recording refreshing submitting submits`,
  'write:feed': 'feed oracle',
  'write:chain': 'onchain on_chain chain blockchain',
  contract: 'contract smart_contract keeper upkeep chainlink_automation chainlink_keeper',
  call: 'call calls calling invoke',
  tell: `tell alert alerts alerted alarm warn warning notify notified notifies notification notifications ping message dm
    remind let_me_know know inform write_me write_to_me write_us update_me update_us keep_me_updated keep_me_posted
    push_notification push_me feed_me give give_me get_me for_me to_me receive wake wake_me_up shoot_me drop_me
    hit_me_up buzz nudge heads_up msg pinged warned told informed tells warns pings messages reminder lmk drop_me_a_line
    drop_us_a_line holler shout hear note`,
  'tell:send': 'send sends sent',
  watch: `watch monitor track check checks checked checking poll show display report log fetch read pull keep_an_eye_on
    look_at grab retrieve query extract summary digest recap overview`,
  'channel:email': 'email emails e_mail mail gmail inbox',
  'measure:temperature': 'temperature temp hot warm cold heat heatwave',
  'measure:frost': 'freezes freeze freezing frost',
  'measure:rain': 'rain rains raining rainfall precipitation',
  'measure:snow': 'snow snows snowing snowfall',
  'measure:wind': 'wind winds windspeed windy storm',
  'measure:gusts': 'gust gusts wind_gusts',
  'measure:humidity': 'humidity',
  weather: 'weather',
  degrees: 'degree degrees deg',
  minus: 'minus negative',
  balance: 'balance wallet account holds holdings owns',
  not: `not no never don't doesn't isn't won't cannot no_longer without unless except excluding stop stops neither nor off instead
    hardly barely avoid skip ignore mute disable cancel pause`,
  site: 'site website web_site homepage',
  transfer: 'transfer transfers transferred payment payments',
  'transfer:large': 'whale whales',
  beyond: `buy buys sell sells swap trade order pay mint stake short long tomorrow tonight yesterday forecast
    next after before since between stays remains ath all_time_high highest lowest spread difference arbitrage
    doubles halves month months year years block blocks other what why`,
  'other:gold': 'gold xau',
  other: `silver xag oil brent wti copper gas gwei fee fees volume rsi macd ema sma market_cap marketcap mcap dominance
    funding tvl apy apr yield volatility supply floor nft stock stocks shares nasdaq s&p dow tesla tsla apple aapl
    nvidia nvda inflation hashrate health_factor liquidity open_interest uv air_quality score election platinum
    palladium wheat corn coffee electricity`,
  'fiat:USD': 'dollar dollars us_dollar us_dollars bucks',
  'fiat:CHF': 'franc francs swiss_franc swiss_francs',
  'fiat:GBP': 'pound pounds sterling british_pound british_pounds',
  'scale:100': 'hundred',
  'scale:1000': 'k thousand grand',
  'scale:1000000': 'million millions',
  'number:0.5': 'half',
  'number:0.25': 'quarter',
  'number:13': 'thirteen',
  'number:14': 'fourteen',
  'number:16': 'sixteen',
  'number:17': 'seventeen',
  'number:18': 'eighteen',
  'number:19': 'nineteen',
  'scale:0.01': 'cent cents',
  'scale:1000000000': 'billion bn',
  'percent:0.01': 'bps bp basis_points',
  peg: 'depeg depegs depegged de_pegs loses_its_peg loses_peg off_peg off_its_peg',
  'above:temperature': 'hotter_than warmer_than hotter warmer',
  'below:temperature': 'colder_than cooler_than colder cooler',
  'fiat:JPY': 'japanese_yen',
  'filler:run': 'run trigger execute automate',
  'fiat:AUD': 'aussie_dollar aussie_dollars',
  'balance:token': 'token_balance token_balances',
  'beyond:again': 'again once_again once_more',
  'heartbeat:idle': `with_no_change without_change without_a_change without_any_change with_no_move with_no_movement without_a_move
    without_movement of_no_change if_unchanged if_nothing_changes with_no_update without_an_update regardless anyway
    at_the_latest`,
  outage: `stops_answering stops_responding stops_replying stops_working not_answering not_responding not_respond
    not_answer not_reachable not_available doesn't_answer doesn't_respond doesnt_respond isn't_responding
    isn't_answering isn't_reachable no_longer_answers no_longer_responds fails_to_respond unreachable unavailable
    unresponsive times_out outage downtime uptime`,
}
