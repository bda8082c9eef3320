/** What `reproduce` measures, with more trials: the data of the five plots. */
export const STUDY = 'data/shipped/study';

/** The campaign that repeats the plots of 2022 with that year's own program. */
export const CAMPAIGN_2022 = 'data/shipped/2022';
