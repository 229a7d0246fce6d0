export interface DialogProps {
  clusterId: string;
  database: string;
  onClose: () => void;
}
