// The API's types under the names that this page uses.
export type { Category, Figures as FigureRow, Grids, Grouping, HistoryIncident, HistoryPage, HistoryStep, HistorySteps, Report, StationInfo, Tally, Text, VillageMonth, VillageReport } from '../../lib/api/api';
export type { Client } from '../../lib/api/client';
